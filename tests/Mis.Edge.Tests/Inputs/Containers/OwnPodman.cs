using System.Diagnostics;
using System.Formats.Tar;

namespace Massif.Mis.Edge.Tests.Inputs.Containers;

/// <summary>A real service of podman with one image. Its processes and mounts are in namespaces that end with it.</summary>
internal sealed class OwnPodman(Process process, string socket) : IAsyncDisposable
{
    public const string Image = "localhost/shop:1";

    private const string Cgroups = "/sys/fs/cgroup";

    // Podman also keeps locks and caches outside its root. The shell is process 1, so everything ends with its standard input.
    private const string Script = """
        for place in /run /var/lib /dev/shm; do mount -t tmpfs tmpfs $place; done
        trap 'exit 1' USR1
        podman --root "$1/root" --runroot "$1/run" --tmpdir "$1/tmp" --storage-driver vfs --runtime runc \
            --cgroup-manager cgroupfs --events-backend file system service --time 0 "unix://$1/engine.sock" || kill -USR1 1 &
        read -r nothing
        """;

    // Control groups are not in the namespaces, and podman leaves their parent behind.
    private readonly string _cgroup = $"massif-test-{Guid.NewGuid():N}";

    public string Socket => socket;

    /// <summary>Starts it, and waits until it has made its socket.</summary>
    /// <param name="directory">Gets all its files.</param>
    public static async Task<OwnPodman> StartAsync(string directory)
    {
        var socket = Path.Combine(directory, "engine.sock");
        var process = Shell.Start(
            "unshare", ["--mount", "--net", "--pid", "--fork", "--mount-proc", "--kill-child", "sh", "-ec", Script, "sh", directory]);
        await Wait.UntilAsync(() => process.HasExited || File.Exists(socket));
        if (process.HasExited) Assert.Fail(await process.StandardError.ReadToEndAsync());
        return new(process, socket);
    }

    /// <summary>Makes the image of busybox alone, so that no registry is needed.</summary>
    public async Task ImportAsync()
    {
        var archive = Path.ChangeExtension(socket, "tar");
        await using (var writer = new TarWriter(File.Create(archive))) await writer.WriteEntryAsync("/bin/busybox", "busybox");
        await RunAsync("import", archive, Image);
    }

    /// <summary>Starts a container with a script for the shell.</summary>
    /// <remarks>Podman's own limits are higher than those that a machine in a container may set.</remarks>
    public Task StartContainerAsync(string name, string script) => RunAsync(
        "run", "--detach", "--name", name, "--network", "none", "--cgroups", "no-conmon", "--log-driver", "k8s-file",
        "--cgroup-parent", $"/{_cgroup}", "--ulimit", "nofile=1024:1024", "--ulimit", "nproc=1024:1024",
        Image, "/busybox", "sh", "-c", script);

    /// <summary>Runs a command of podman in this service.</summary>
    public async Task RunAsync(params string[] arguments)
    {
        var result = await Shell.RunAsync("podman", ["--url", $"unix://{socket}", .. arguments]);
        Assert.True(result.Code == 0, result.Error);
    }

    public async ValueTask DisposeAsync()
    {
        process.StandardInput.Close();
        await process.WaitForExitAsync().WaitAsync(Wait.Hang);
        process.Dispose();
        // Version 2 of control groups has one tree, version 1 has one for each controller.
        foreach (var tree in Directory.GetDirectories(Cgroups).Append(Cgroups)) RemoveCgroup(Path.Combine(tree, _cgroup));
    }

    // Its files cannot be deleted; they go with the directory.
    private static void RemoveCgroup(string path)
    {
        if (!Directory.Exists(path)) return;
        foreach (var child in Directory.GetDirectories(path)) RemoveCgroup(child);
        Directory.Delete(path);
    }
}
