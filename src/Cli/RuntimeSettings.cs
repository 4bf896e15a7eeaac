using System.Runtime.InteropServices;

namespace Massif.Cli;

/// <summary>The .NET runtime settings that depend on the command or the machine. See docs/internals/tuning.md for the reasons.</summary>
/// <remarks>
/// The runtime reads these from the environment before any of our code runs. The program therefore sets them and replaces itself
/// with execv, which keeps the process id and the standard streams. This way they apply however the program is started.
/// Settings that are the same for every command are in build/Runtime.props.
/// </remarks>
internal static class RuntimeSettings
{
    private static readonly (string Name, string Value)[] Edge =
    [
        ("DOTNET_GCGen0MaxBudget", "0x800000"),
        ("DOTNET_GCConserveMemory", "7"),
    ];

    private static readonly (string Name, string Value)[] Precompiled = [("DOTNET_TieredCompilation", "0")];

    private static readonly (string Name, string Value)[] SingleProcessor = [("DOTNET_TC_DelaySingleProcMultiplier", "1")];

    // Code that was precompiled one assembly at a time inlines nothing from the others, so it needs to be compiled again.
    private static bool IsCompiledAsOne => File.Exists(Path.Join(AppContext.BaseDirectory, "massif.r2r.dll"));

    /// <summary>Restarts this process if it lacks a setting. A variable that the user has set is left alone.</summary>
    /// <param name="arguments">The command line without the program's name.</param>
    public static void Apply(string[] arguments)
    {
        if (!OperatingSystem.IsLinux() || Environment.ProcessPath is not { } program) return;
        (string Name, string Value)[] wanted =
        [
            .. arguments is ["edge", ..] ? Edge : [],
            .. arguments is ["core" or "relay", ..] && IsCompiledAsOne ? Precompiled : [],
            .. Environment.ProcessorCount == 1 ? SingleProcessor : [],
        ];
        var missing = Array.FindAll(wanted, setting => Environment.GetEnvironmentVariable(setting.Name) is null);
        if (missing.Length == 0) return;
        try
        {
            var line = ReadCommandLine();
            foreach (var (name, value) in missing)
                if (SetVariable(Native(name), Native(value), overwrite: 0) != 0) throw LastError();
            throw new IOException(ProcessImage.Replace(program, line));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"massif: warning: continuing with the default .NET runtime settings: {failure.Message}");
        }
    }

    /// <summary>Keeps .NET from parsing all CAs of the system, which it does even for a chain that must not use them.</summary>
    public static void HideSystemAuthorities()
    {
        _ = SetVariable(Native("SSL_CERT_FILE"), Native("/dev/null"), overwrite: 1);
        _ = SetVariable(Native("SSL_CERT_DIR"), Native("/dev/null"), overwrite: 1);
    }

    /// <summary>Returns argv as the kernel has it, including the arguments of the dotnet host.</summary>
    private static nint[] ReadCommandLine()
    {
        var bytes = File.ReadAllBytes("/proc/self/cmdline");
        var start = GCHandle.Alloc(bytes, GCHandleType.Pinned).AddrOfPinnedObject();
        var line = new List<nint>();
        for (var offset = 0; offset < bytes.Length; offset++)
            if (offset == 0 || bytes[offset - 1] == 0) line.Add(start + offset);
        return [.. line, 0];
    }

    private static nint Native(string text) => Marshal.StringToCoTaskMemUTF8(text);

    private static IOException LastError() => new(Marshal.GetLastPInvokeErrorMessage());

    [DllImport("libc", EntryPoint = "setenv", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetVariable(nint name, nint value, int overwrite);
}
