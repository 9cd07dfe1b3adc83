create table if not exists synod_fence (
    name varchar_casesensitive(200) not null primary key,
    token bigint not null,
    raised_at timestamp with time zone default current_timestamp not null
);

create table if not exists synod_firing (
    job varchar_casesensitive(200) not null,
    firing varchar(40) not null,
    committed_at timestamp with time zone default current_timestamp not null,
    primary key (job, firing)
);
