-- PostgreSQL's timeline at the last start of each journal. A promoted standby has another one.
-- This is no column of synod_journal_node: that would break the prepared statements of running nodes.
create table synod_journal_timeline (
    cluster  varchar(256) not null,
    node     integer      not null,
    disk     bigint       not null,
    timeline bigint       not null,
    primary key (cluster, node, disk)
);
