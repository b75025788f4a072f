create table products (
  id int primary key,
  stock int not null,
  price int not null,
  version int not null default 1
);
create table orders (
  id serial primary key,
  product int not null references products,
  customer text not null
);
create table charges (
  id serial primary key,
  order_id int not null references orders,
  idempotency_key text unique
);
