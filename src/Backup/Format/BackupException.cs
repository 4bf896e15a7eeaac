namespace Massif.Backup;

/// <summary>A backup or a restore cannot continue. The message is for the user, and begins with a lower-case letter.</summary>
public sealed class BackupException(string message) : IOException(message);
