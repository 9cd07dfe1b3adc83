create table if not exists synod_head (
    id integer not null primary key,
    n bigint not null
);

create table if not exists synod_log (
    n bigint not null primary key,
    mark bigint not null,
    at bigint not null,
    seen bigint not null,
    digest bigint not null,
    entries binary varying not null
);

create table if not exists synod_snapshot (
    n bigint not null primary key,
    mark bigint not null,
    state binary varying not null
);

insert into synod_head (id, n) select 0, 0 where not exists (select 1 from synod_head);

insert into synod_log (n, mark, at, seen, digest, entries)
select 0, 0, 0, 0, 0, X'' where not exists (select 1 from synod_log);
