using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>Where an input that keeps its position begins when it runs for the first time.</summary>
public enum FirstRead : byte
{
    /// <summary>At the oldest message.</summary>
    Beginning,

    /// <summary>After the newest message, so that old ones are left out.</summary>
    End,
}

/// <summary>Reads the key <c>from</c> of an input.</summary>
internal static class FirstReads
{
    /// <summary>An input that runs on demand begins at the end by default.</summary>
    public static FirstRead Read(YamlMap entry) =>
        entry.Enum<FirstRead>("from", entry.Has("on_demand") ? FirstRead.End : FirstRead.Beginning);
}
