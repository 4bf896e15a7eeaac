namespace Massif.Tests.Support;

/// <summary>A test that needs a tool. If the tool is missing, the test is skipped; in CI a skipped test is a failure.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ToolFactAttribute : FactAttribute
{
    /// <param name="tool">The name of its program.</param>
    /// <param name="asRoot">Whether only root may use it.</param>
    /// <param name="also">The name of a second program that the test needs; null if there is none.</param>
    public ToolFactAttribute(string tool, bool asRoot = false, string? also = null)
    {
        if (!IsInstalled(tool)) Skip = $"{tool} is not installed";
        else if (also is not null && !IsInstalled(also)) Skip = $"{also} is not installed";
        else if (asRoot && !Environment.IsPrivilegedProcess) Skip = $"only root may use {tool} like this";
    }

    public static bool IsInstalled(string tool) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(':').Append("/usr/sbin").Append("/sbin")
        .Any(folder => File.Exists(Path.Combine(folder, tool)));
}
