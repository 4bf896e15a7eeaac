namespace Massif.Domain;

/// <summary>A key that <c>massif join --install</c> has encrypted with systemd's secret of the machine.</summary>
/// <remarks>
/// A note takes the place of the key file, and the credential has a name of its own. A script that encrypts and deletes the key file
/// therefore succeeds, and cannot overwrite the only copy of the key. A real key in that place, as after a restore, comes first.
/// </remarks>
public static class HostCredential
{
    /// <summary>Appended to the name of a key file for its encrypted form.</summary>
    public const string Suffix = ".host" + KeyCredential.Suffix;

    /// <summary>The text that replaces the key.</summary>
    public const string Note = NoteStart + $"""

        # massif join --install has encrypted it for this machine, in the file that ends with {Suffix}. Keep that file.
        # For a copy that works on another machine, run as root: massif backup

        """;

    private const string NoteStart = "# This is not the key.", Placeholder = "-";

    /// <summary>Returns the name of the credential.</summary>
    public static string NameOf(string keyFile) => $"host-{Path.GetFileName(keyFile)}";

    /// <summary>Returns the lines of a unit that load the credential. The second lets the unit start if the file is gone.</summary>
    public static string SettingsFor(string keyFile) =>
        $"LoadCredentialEncrypted={NameOf(keyFile)}:{Path.GetFullPath(keyFile)}{Suffix}\nSetCredential={NameOf(keyFile)}:{Placeholder}";

    /// <summary>Returns whether a key has an encrypted form, and no plain one.</summary>
    public static bool Replaces(string keyFile) => File.Exists(keyFile + Suffix) && !HasKey(keyFile);

    /// <summary>Returns whether a text is the <see cref="Note"/>.</summary>
    public static bool IsNote(string text) => text?.StartsWith(NoteStart, StringComparison.Ordinal) is true;

    /// <summary>Returns whether a file exists, and is neither the note nor the placeholder.</summary>
    public static bool HasKey(string file)
    {
        try
        {
            return File.Exists(file) && File.ReadAllText(file) is not Placeholder and var text && !IsNote(text);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return true; // Whoever reads the key reports the cause.
        }
    }
}
