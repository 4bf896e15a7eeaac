using System.Runtime;
using Massif.Storage;

namespace Massif.Cli;

/// <summary>Shortens the startup of the commands that connect only to cores. See docs/internals/tuning.md.</summary>
internal sealed class QueryStartup(string profile) : IDisposable
{
    // The runtime rewrites a profile in place, so each process uses a private name.
    private readonly string _own = $"{profile}.{Path.GetRandomFileName()}";
    private volatile bool _isRecording;

    /// <summary>Prepares this process if it runs such a command.</summary>
    public static QueryStartup? Begin(string[] arguments)
    {
        if (!OperatingSystem.IsLinux() || arguments is not ["search" or "fields" or "tail" or "status" or "alarm" or "incident", ..])
            return null;

        AppContext.SetSwitch("System.Runtime.CompilerServices.RuntimeFeature.IsDynamicCodeSupported", false);
        AppContext.SetSwitch("System.Net.Http.EnableActivityPropagation", false);
        AppContext.SetSwitch("System.Diagnostics.Metrics.Meter.IsSupported", false);
        RuntimeSettings.HideSystemAuthorities();

        var cache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is ['/', ..] chosen ? chosen
            : Environment.GetEnvironmentVariable("HOME") is { } home && Directory.Exists(home) ? Path.Join(home, ".cache")
            : null;
        if (cache is null) return null;
        var startup = new QueryStartup(Path.Join(cache, "massif", $"{arguments[0]}.startup"));
        Try(startup.Start);
        return startup;
    }

    /// <summary>Saves what this run has recorded, if it had no profile. Only a run that has succeeded is typical.</summary>
    public void Save() => Try(() =>
    {
        if (!_isRecording) return;
        ProfileOptimization.StartProfile(null); // Writes the recording, unless the machine has one processor.
        if (!File.Exists(_own)) return;
        var methods = File.ReadAllBytes(_own);
        File.Delete(_own);
        byte[] content = [.. BitConverter.GetBytes(CheckOf(methods)), .. methods];
        AtomicFile.Write(profile, file => file.Write(content), temporary: $"{_own}.new", sync: false);
    });

    /// <inheritdoc />
    public void Dispose() => Try(() =>
    {
        if (!_isRecording) return;
        ProfileOptimization.StartProfile(null); // Otherwise the runtime would write it at the exit.
        File.Delete(_own);
    });

    // A profile is of no use to another build, and a damaged one could crash the runtime.
    private static uint CheckOf(ReadOnlySpan<byte> methods) =>
        Crc32C.Continue(Crc32C.Of(typeof(QueryStartup).Module.ModuleVersionId.ToByteArray()), methods);

    private void Start()
    {
        var content = File.Exists(profile) ? File.ReadAllBytes(profile) : [];
        var isValid = content.Length > sizeof(uint) && BitConverter.ToUInt32(content) == CheckOf(content.AsSpan(sizeof(uint)));
        if (isValid) Replay(content.AsSpan(sizeof(uint)));
        else RecordFromFirstRequest();
    }

    // The runtime would rewrite the profile at the exit, with about 15,000 system calls. It cannot once the directory is gone.
    private void Replay(ReadOnlySpan<byte> methods)
    {
        var directory = Directory.CreateDirectory(_own);
        try
        {
            File.WriteAllBytes(Path.Join(_own, "profile"), methods);
            ProfileOptimization.SetProfileRoot(_own);
            ProfileOptimization.StartProfile("profile");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    // With the earlier methods in the profile, the second thread would only compete with the first one for the same types.
    private void RecordFromFirstRequest()
    {
        ProfileOptimization.SetProfileRoot(Directory.CreateDirectory(Path.GetDirectoryName(profile)!).FullName);
        AppDomain.CurrentDomain.AssemblyLoad += (_, loaded) =>
        {
            if (_isRecording || loaded.LoadedAssembly.GetName().Name != "System.Net.Http") return;
            _isRecording = true;
            ProfileOptimization.StartProfile(Path.GetFileName(_own));
        };
    }

    private static void Try(Action step)
    {
        try
        {
            step();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // Without a profile, the command is only slower.
        }
    }
}
