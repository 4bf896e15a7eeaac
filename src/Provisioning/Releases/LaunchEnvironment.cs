using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>The environment of a warded node. The dynamic linker and .NET run foreign code if a variable tells them to.</summary>
/// <param name="read">Reads a variable of the warden.</param>
/// <param name="preloadFile">The file from which the dynamic linker preloads libraries.</param>
public sealed class LaunchEnvironment(Func<string, string?> read, string preloadFile)
{
    private static readonly string[] Preloads = ["LD_PRELOAD", "LD_AUDIT"];

    private static readonly string[] ReservedPrefixes =
    [
        "LD_", "GLIBC_", "GCONV_", "DOTNET_", "COMPlus_", "CORECLR_", "CORE_", "COREHOST_", "CLR_", "ASPNETCORE_", "OPENSSL_",
        "SASL_PATH", "GSS_", "BASH_", "CREDENTIALS_DIRECTORY",
    ];

    // Exact names, because similar ones such as DOTNET_GCName load a library.
    private static readonly string[] Tuning =
    [
        "DOTNET_GCHeapHardLimit", "DOTNET_GCHeapHardLimitPercent", "DOTNET_GCGen0MaxBudget", "DOTNET_GCConserveMemory",
        "DOTNET_TieredCompilation", "DOTNET_TieredPGO", "DOTNET_TC_DelaySingleProcMultiplier", "DOTNET_PROCESSOR_COUNT",
    ];

    private static readonly Dictionary<string, string> Fixed = new()
    {
        ["PATH"] = "/usr/sbin:/usr/bin:/sbin:/bin",
        ["LANG"] = "C.UTF-8",
        ["DOTNET_EnableDiagnostics"] = "0",
        [NodeOptions.PinnedVariable] = "1",
    };

    /// <summary>Gets the environment of this process and machine.</summary>
    public static LaunchEnvironment Current { get; } = new(Environment.GetEnvironmentVariable, "/etc/ld.so.preload");

    /// <summary>Returns an error for each library that the dynamic linker preloads.</summary>
    public IEnumerable<string> FindPreloads()
    {
        foreach (var name in Preloads)
            if (!string.IsNullOrWhiteSpace(read(name))) yield return $"{name} preloads {read(name)}";
        foreach (var line in File.Exists(preloadFile) ? File.ReadLines(preloadFile) : [])
            if (line.Split('#')[0].Trim() is { Length: > 0 } library) yield return $"{preloadFile} preloads {library}";
    }

    internal Dictionary<string, string> Build(IEnumerable<string> passed, List<string> errors)
    {
        errors.AddRange(FindPreloads());
        var variables = new Dictionary<string, string>(Fixed);
        foreach (var name in passed)
        {
            var isReserved = ReservedPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
            if (Fixed.ContainsKey(name) || (isReserved && !Tuning.Contains(name)))
                errors.Add($"the variable {name} cannot be passed to a node, because it can change what the node loads");
            else if (read(name) is { } value) variables[name] = value;
        }

        return variables;
    }
}
