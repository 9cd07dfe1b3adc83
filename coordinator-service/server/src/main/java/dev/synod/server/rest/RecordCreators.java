package dev.synod.server.rest;

import java.lang.reflect.Constructor;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.module.SimpleValueInstantiators;

/** Calls the constructors of records by reflection. Jackson 3.1 builds a new method handle for each call. */
final class RecordCreators extends SimpleValueInstantiators {

    private static final long serialVersionUID = 1;

    @Override
    public ValueInstantiator modifyValueInstantiator(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueInstantiator usual) {
        return bean.getBeanClass().isRecord()
                        && usual instanceof StdValueInstantiator standard
                        && standard.getWithArgsCreator() != null
                        && standard.getWithArgsCreator().getMember() instanceof Constructor<?> constructor
                ? new Creator(standard, constructor)
                : usual;
    }

    private static final class Creator extends StdValueInstantiator {

        private final Constructor<?> constructor;

        private Creator(StdValueInstantiator standard, Constructor<?> constructor) {
            super(standard);
            this.constructor = constructor;
        }

        @Override
        public Object createFromObjectWith(DeserializationContext context, Object[] arguments) {
            try {
                return constructor.newInstance(arguments);
            } catch (ReflectiveOperationException refused) {
                return super.createFromObjectWith(context, arguments); // fails with Jackson's own exception
            }
        }
    }
}
