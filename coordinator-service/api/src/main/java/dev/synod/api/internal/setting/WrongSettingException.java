package dev.synod.api.internal.setting;

/** Thrown for a setting that would be ignored or misread. The message names it, and has no final full stop. */
public final class WrongSettingException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String remedy;

    WrongSettingException(String problem, String remedy) {
        super(problem);
        this.remedy = remedy;
    }

    /** What to change. */
    public String remedy() {
        return remedy;
    }
}
