package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.test.context.jdbc.Sql;

/** With the annotations in this order, Spring prepares a test before Synod does. */
@SpringBootTest(classes = Shop.Application.class, properties = "spring.datasource.generate-unique-name=true")
@SynodTest
@Timeout(60)
class FaultsLeftBehindTest {

    @RepeatedTest(2)
    @Sql(statements = "delete from booking")
    void springFindsTheDatabaseWorkingAfterATestThatLeftItFailed(SynodControl synod, @Autowired Shop shop) {
        assertThat(shop.booked()).isZero();

        synod.failDatabase();

        assertThatThrownBy(shop::booked).isInstanceOf(DataAccessResourceFailureException.class);
    }
}
