using System.Diagnostics;

namespace Massif.Tests.Support;

/// <summary>Makes programs for tests.</summary>
public static class Scripts
{
    /// <summary>Writes a script that its owner can run.</summary>
    /// <remarks>
    /// Another process writes it. A child that a parallel test starts has the open files of this process for a moment, and Linux does not
    /// run a file that is open for writing ("text file busy").
    /// </remarks>
    public static void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var shell = Process.Start("/bin/sh", ["-c", "printf %s \"$1\" >\"$0\" && chmod 700 \"$0\"", path, text]);
        shell.WaitForExit();
        Assert.Equal(0, shell.ExitCode);
    }
}
