namespace Massif.Admin;

/// <summary>What <c>massif backup</c> saves of a node or a team console. All paths are full.</summary>
internal interface IBackupFiles
{
    /// <summary>Gets the ID of the node or console.</summary>
    string Id { get; }

    /// <summary>Gets its role, which is also the command that runs it.</summary>
    string Role { get; }

    /// <summary>Gets its <c>node.yaml</c> or <c>console.yaml</c>. Names in the backup are relative to that file's directory.</summary>
    string SettingsFile { get; }

    /// <summary>Gets the directory that it writes to.</summary>
    string DataDirectory { get; }

    /// <summary>Gets the files that must exist, with the settings last.</summary>
    IReadOnlyList<string> Paths { get; }

    /// <summary>Gets the files that it replaces as a whole while it runs, and may delete at any time.</summary>
    IReadOnlyList<string> Kept { get; }
}
