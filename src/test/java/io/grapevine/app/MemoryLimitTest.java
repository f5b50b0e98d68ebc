package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemoryLimitTest {

    @TempDir
    private Path root;

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, text + "\n");
    }

    @Test
    void isThatOfTheContainer() throws IOException {
        assertThat(MemoryLimit.bytes(root)).as("not Linux").isEqualTo(Long.MAX_VALUE);
        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", "max");
        assertThat(MemoryLimit.bytes(root)).as("no limit").isEqualTo(Long.MAX_VALUE);
        write("sys/fs/cgroup/memory.max", "671088640");
        assertThat(MemoryLimit.bytes(root)).isEqualTo(640L << 20);
    }

    @Test
    void isThatOfTheService() throws IOException {
        write("proc/self/cgroup", "0::/system.slice/grapevine.service");
        write("sys/fs/cgroup/system.slice/grapevine.service/memory.max", "1073741824");
        assertThat(MemoryLimit.bytes(root)).isEqualTo(1L << 30);
    }

    @Test
    void isReadFromTheFirstVersionOfControlGroupsToo() throws IOException {
        write("proc/self/cgroup", "5:cpu,cpuacct:/\n4:memory:/kubepods/pod1\n0::/");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
        assertThat(MemoryLimit.bytes(root)).as("the number for no limit has 19 digits").isEqualTo(Long.MAX_VALUE);
        write("sys/fs/cgroup/memory/kubepods/pod1/memory.limit_in_bytes", "268435456");
        assertThat(MemoryLimit.bytes(root)).isEqualTo(256L << 20);
    }

    @Test
    void isInheritedFromAParent() throws IOException {
        write("proc/self/cgroup", "0::/shop.slice/cache.slice/grapevine.service");
        write("sys/fs/cgroup/shop.slice/cache.slice/grapevine.service/memory.max", "1073741824");
        write("sys/fs/cgroup/shop.slice/memory.max", "268435456");
        assertThat(MemoryLimit.bytes(root)).isEqualTo(256L << 20);
    }

    @Test
    void isInheritedFromAHiddenParentUnlessThatHasMostOfTheMachine() throws IOException {
        write("proc/meminfo", "MemTotal:        8388608 kB");
        write("sys/fs/cgroup/memory/memory.stat", "cache 0\nhierarchical_memory_limit 268435456");
        assertThat(MemoryLimit.bytes(root)).isEqualTo(256L << 20);
        write("sys/fs/cgroup/memory/memory.stat", "hierarchical_memory_limit " + (7L << 30));
        assertThat(MemoryLimit.bytes(root)).isEqualTo(Long.MAX_VALUE);
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", Long.toString(7L << 30));
        assertThat(MemoryLimit.bytes(root)).isEqualTo(7L << 30);
    }

    @Test
    void cachedFilesAreFreeButSharedMemoryIsNot() throws IOException {
        assertThat(MemoryLimit.freeBytes(root)).isEqualTo(Long.MAX_VALUE);
        write("sys/fs/cgroup/memory.max", "1000");
        write("sys/fs/cgroup/memory.current", "900");
        write("sys/fs/cgroup/memory.stat", "slab_reclaimable 5\nshmem 300\ninactive_file 20\nactive_file 10");
        assertThat(MemoryLimit.freeBytes(root)).isEqualTo(135);
    }
}
