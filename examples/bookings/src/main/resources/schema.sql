-- One row for each event, in the order of the log. A cancellation has sold = -1, and negative cents.
create table if not exists sales (
    id    bigint generated always as identity primary key,
    show  varchar(64) not null,
    seat  integer not null,
    sold  integer not null,
    cents bigint not null
);
create index if not exists sales_by_show on sales (show);
