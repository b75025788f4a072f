insert into products (id, stock, price) values (1, 1, 40);
insert into orders (product, customer) values (1, 'cy');
