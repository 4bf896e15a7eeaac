using System.Diagnostics;
using System.Formats.Tar;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A private Docker engine with one image. Its processes, mounts and ports are in namespaces that end with it.</summary>
internal sealed class OwnDocker(Process process, string socket, string cgroup) : IAsyncDisposable
{
    public const string Image = "shop:1";

    private const string Cgroups = "/sys/fs/cgroup";

    // The daemon also writes outside its root. The shell is process 1, so everything ends with its standard input.
    private const string Script = """
        for place in /run /var/lib /dev/shm /opt; do mount -t tmpfs tmpfs $place; done
        ip link set lo up
        printf '{"deprecated-key-path": "%s/key.json"}' "$1" >"$1/daemon.json"
        trap 'cat "$1/log" >&2; exit 1' USR1
        dockerd --config-file "$1/daemon.json" --host "unix://$1/engine.sock" --data-root "$1/root" --cgroup-parent "/$2" \
            --bridge none --iptables=false --storage-driver vfs >"$1/log" 2>&1 || kill -USR1 1 &
        read -r nothing
        """;

    public string Socket => socket;

    /// <summary>Starts it, and imports an image that contains only busybox, so that no registry is needed.</summary>
    /// <param name="directory">Gets all its files.</param>
    public static async Task<OwnDocker> StartAsync(string directory)
    {
        var (socket, cgroup) = (Path.Combine(directory, "engine.sock"), $"massif-test-{Guid.NewGuid():N}");
        var process = Shell.Start(
            "unshare",
            ["--mount", "--net", "--pid", "--fork", "--mount-proc", "--kill-child", "sh", "-ec", Script, "sh", directory, cgroup]);
        await Wait.UntilAsync(() => process.HasExited || File.Exists(socket));
        if (process.HasExited) Assert.Fail(await process.StandardError.ReadToEndAsync());
        var (docker, archive) = (new OwnDocker(process, socket, cgroup), Path.Combine(directory, "image.tar"));
        await using (var writer = new TarWriter(File.Create(archive))) await writer.WriteEntryAsync("/bin/busybox", "busybox");
        await docker.RunAsync("import", archive, Image);
        return docker;
    }

    /// <summary>Runs a command of the client, and returns its output.</summary>
    public async Task<string> RunAsync(params string[] arguments)
    {
        var result = await Shell.RunAsync("docker", ["--host", $"unix://{socket}", .. arguments]);
        Assert.True(result.Code == 0, result.Error);
        return result.Output.Trim();
    }

    public async ValueTask DisposeAsync()
    {
        process.StandardInput.Close();
        await process.WaitForExitAsync().WaitAsync(Wait.Hang);
        process.Dispose();
        foreach (var tree in Directory.GetDirectories(Cgroups).Append(Cgroups)) RemoveCgroup(Path.Combine(tree, cgroup));
    }

    // Control groups are not in the namespaces. Their files cannot be deleted; they go with the directory.
    private static void RemoveCgroup(string path)
    {
        if (!Directory.Exists(path)) return;
        foreach (var child in Directory.GetDirectories(path)) RemoveCgroup(child);
        Directory.Delete(path);
    }
}
