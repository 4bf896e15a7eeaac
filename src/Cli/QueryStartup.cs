using System.Runtime;
using Massif.Storage;

namespace Massif.Cli;

/// <summary>Shortens the startup of the commands that connect only to cores. See docs/internals/tuning.md.</summary>
internal sealed class QueryStartup(string profile) : IDisposable
{
    // The runtime rewrites a profile in place, so each process takes it under a private name. A crash then also discards it.
    private readonly string _own = $"{profile}.{Path.GetRandomFileName()}";

    /// <summary>Prepares this process if it runs such a command. Disposing of the result saves the profile for the next run.</summary>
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
        Try(startup.Replay);
        return startup;
    }

    /// <inheritdoc />
    public void Dispose() => Try(() =>
    {
        ProfileOptimization.StartProfile(null); // Writes the recording, unless the machine has one processor.
        if (!File.Exists(_own)) return;
        Try(() => AtomicFile.Write(profile, file => file.Write(File.ReadAllBytes(_own)), temporary: $"{_own}.new", sync: false));
        File.Delete(_own);
    });

    private void Replay()
    {
        var directory = Directory.CreateDirectory(Path.GetDirectoryName(profile)!);
        if (File.Exists(profile)) File.Copy(profile, _own);
        File.Delete(profile);
        ProfileOptimization.SetProfileRoot(directory.FullName);
        ProfileOptimization.StartProfile(Path.GetFileName(_own));
        File.Delete(_own);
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
