namespace Massif.Backup;

/// <summary>Whether a backup copies the events of cold objects.</summary>
internal enum ColdEvents
{
    /// <summary>It does unless Object Lock protects them.</summary>
    Auto,

    /// <summary>It does.</summary>
    Copy,

    /// <summary>It only refers to their objects, unless those are damaged.</summary>
    Refer,
}
