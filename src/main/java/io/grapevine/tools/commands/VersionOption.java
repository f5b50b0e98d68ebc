package io.grapevine.tools.commands;

import io.grapevine.base.ProductVersion;
import picocli.CommandLine.IVersionProvider;

/** Prints the version for {@code --version}. */
final class VersionOption implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {"grapevine " + ProductVersion.number() + " (Java " + Runtime.version() + ")"};
    }
}
