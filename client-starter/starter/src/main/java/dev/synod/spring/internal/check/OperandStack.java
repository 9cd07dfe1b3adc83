package dev.synod.spring.internal.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Follows which operands of a method are {@code this}, and so finds the calls on it, whatever their arguments are. See
 * chapter 6.5 of the Java Virtual Machine Specification for what each instruction takes and leaves.
 */
abstract class OperandStack extends MethodVisitor {

    /** An operand. Those of type long or double count twice in some instructions. */
    private enum Operand {
        THIS,
        OTHER,
        WIDE
    }

    /** Kotlin calls a method with default arguments through a static one, whose first argument is the receiver. */
    static final String DEFAULT = "$default";

    /** What the conversions from {@code I2L} to {@code I2S} leave: W for long and double. */
    private static final String CONVERTED = "W-W--W-WW-W----";

    private final boolean isStatic;
    private final List<Operand> operands = new ArrayList<>();

    /** The operands at the targets of jumps. Behind a jump, a label without them begins with none. */
    private final Map<Label, List<Operand>> jumps = new HashMap<>();

    private boolean isBehindJump;

    OperandStack(boolean isStatic) {
        super(SpringAsmInfo.ASM_VERSION);
        this.isStatic = isStatic;
    }

    /** A call, and whether it is one on {@code this}, which a subclass or a proxy could override. */
    abstract void onCall(String owner, String name, String descriptor, boolean isOnThis);

    /** A lambda or a method reference, and whether it has {@code this}. */
    abstract void onReference(Handle method, boolean hasThis);

    private void push(Operand operand) {
        operands.add(operand);
    }

    private void push(Type type) {
        if (type.getSize() > 0) {
            push(type.getSize() == 2 ? Operand.WIDE : Operand.OTHER);
        }
    }

    private Operand pop() {
        return operands.isEmpty() ? Operand.OTHER : operands.remove(operands.size() - 1);
    }

    private void pop(int number) {
        for (int popped = 0; popped < number; popped++) {
            pop();
        }
    }

    /** The operand below this many others. */
    private Operand below(int others) {
        int place = operands.size() - 1 - others;
        return place < 0 ? Operand.OTHER : operands.get(place);
    }

    /** Copies operands to a place below others, as {@code dup_x1} and its kin do. */
    private void copy(int number, int below) {
        int from = Math.max(0, operands.size() - number);
        var copied = List.copyOf(operands.subList(from, operands.size()));
        operands.addAll(Math.max(0, from - below), copied);
    }

    /** How many operands take this many words, below some others. */
    private int in(int words, int others) {
        return words == 2 && below(others) != Operand.WIDE ? 2 : 1;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        int arguments = Type.getArgumentCount(descriptor);
        boolean hasReceiver = opcode != Opcodes.INVOKESTATIC;
        boolean isVirtual = hasReceiver ? opcode != Opcodes.INVOKESPECIAL : name.endsWith(DEFAULT);
        int above = hasReceiver ? arguments : arguments - 1;
        onCall(owner, name, descriptor, isVirtual && below(above) == Operand.THIS);
        pop(arguments + (hasReceiver ? 1 : 0));
        push(Type.getReturnType(descriptor));
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        int captured = Type.getArgumentCount(descriptor);
        boolean hasThis = captured > 0 && below(captured - 1) == Operand.THIS;
        for (var argument : arguments) {
            if (argument instanceof Handle method) {
                onReference(method, hasThis);
            }
        }
        pop(captured);
        push(Type.getReturnType(descriptor));
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        if (opcode >= Opcodes.ISTORE) {
            pop();
        } else if (opcode == Opcodes.ALOAD && variable == 0 && !isStatic) {
            push(Operand.THIS);
        } else {
            push(opcode == Opcodes.LLOAD || opcode == Opcodes.DLOAD ? Operand.WIDE : Operand.OTHER);
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        boolean isRead = opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD;
        pop((opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD ? 1 : 0) + (isRead ? 0 : 1));
        if (isRead) {
            push(Type.getType(descriptor));
        }
    }

    @Override
    public void visitLdcInsn(Object value) {
        push(value instanceof Long || value instanceof Double ? Operand.WIDE : Operand.OTHER);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        if (opcode != Opcodes.NEWARRAY) {
            push(Operand.OTHER);
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode != Opcodes.CHECKCAST) {
            pop(opcode == Opcodes.NEW ? 0 : 1);
            push(Operand.OTHER);
        }
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        pop(dimensions);
        push(Operand.OTHER);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode <= Opcodes.DCONST_1) {
            constant(opcode);
        } else if (opcode <= Opcodes.SASTORE) {
            array(opcode);
        } else if (opcode <= Opcodes.SWAP) {
            arrange(opcode);
        } else if (opcode <= Opcodes.DCMPG) {
            compute(opcode);
        } else if (opcode == Opcodes.ARRAYLENGTH) {
            pop();
            push(Operand.OTHER);
        } else if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
            pop();
        } else {
            isBehindJump = true; // returns and throws
        }
    }

    private void constant(int opcode) {
        if (opcode != Opcodes.NOP) {
            boolean isLong = opcode == Opcodes.LCONST_0 || opcode == Opcodes.LCONST_1;
            push(isLong || opcode >= Opcodes.DCONST_0 ? Operand.WIDE : Operand.OTHER);
        }
    }

    private void array(int opcode) {
        if (opcode >= Opcodes.IASTORE) {
            pop(3);
        } else {
            pop(2);
            push(opcode == Opcodes.LALOAD || opcode == Opcodes.DALOAD ? Operand.WIDE : Operand.OTHER);
        }
    }

    private void arrange(int opcode) {
        switch (opcode) {
            case Opcodes.POP -> pop();
            case Opcodes.POP2 -> pop(in(2, 0));
            case Opcodes.SWAP -> {
                copy(1, 1);
                pop();
            }
            default -> {
                int copied = in(opcode >= Opcodes.DUP2 ? 2 : 1, 0);
                int below = (opcode - Opcodes.DUP) % 3;
                copy(copied, below == 0 ? 0 : in(below, copied));
            }
        }
    }

    private void compute(int opcode) {
        if (opcode >= Opcodes.I2L && opcode <= Opcodes.I2S) {
            pop();
            push(CONVERTED.charAt(opcode - Opcodes.I2L) == 'W' ? Operand.WIDE : Operand.OTHER);
        } else if (opcode < Opcodes.INEG || opcode > Opcodes.DNEG) {
            pop(2);
            // Opcodes alternate between the types, which begin with int and long.
            push(opcode < Opcodes.LCMP && (opcode - Opcodes.IADD) % 2 == 1 ? Operand.WIDE : Operand.OTHER);
        }
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        boolean isOfOne = opcode <= Opcodes.IFLE || opcode >= Opcodes.IFNULL;
        if (opcode != Opcodes.GOTO) {
            pop(isOfOne ? 1 : 2);
        }
        jump(label);
        isBehindJump = opcode == Opcodes.GOTO;
    }

    private void jump(Label label) {
        jumps.putIfAbsent(label, List.copyOf(operands));
    }

    @Override
    public void visitTableSwitchInsn(int least, int most, Label others, Label... labels) {
        choose(others, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label others, int[] keys, Label[] labels) {
        choose(others, labels);
    }

    private void choose(Label others, Label... labels) {
        pop();
        jump(others);
        for (var label : labels) {
            jump(label);
        }
        isBehindJump = true;
    }

    @Override
    public void visitTryCatchBlock(Label begin, Label end, Label handler, @Nullable String type) {
        jumps.put(handler, List.of(Operand.OTHER));
    }

    @Override
    public void visitLabel(Label label) {
        var known = jumps.get(label);
        if (known != null || isBehindJump) {
            operands.clear();
            operands.addAll(known == null ? List.of() : known);
        }
        isBehindJump = false;
    }
}
