create table orders (
  id uuid primary key,
  status text not null default 'Pending',
  total int not null,
  paid int not null default 0,
  version int not null default 1
);
