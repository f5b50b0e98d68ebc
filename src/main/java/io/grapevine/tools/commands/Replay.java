package io.grapevine.tools.commands;

import java.util.List;

/** Builds the command that repeats one run of a simulation: the original options, with the seed of that run. */
final class Replay {

    private Replay() {}

    /** @param args the arguments after {@code simulate} */
    static String command(List<String> args, long seed) {
        StringBuilder command = new StringBuilder("java -jar target/grapevine.jar simulate");
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            if (arg.equals("--seed") || arg.equals("--seeds")) {
                i++;
            } else if (!arg.startsWith("--seed=") && !arg.startsWith("--seeds=") && !arg.equals("simulate")) {
                command.append(' ').append(arg);
            }
        }
        return command + " --seed " + seed;
    }
}
