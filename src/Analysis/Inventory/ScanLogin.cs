namespace Massif.Analysis.Inventory;

/// <summary>What a report shows about the scanner's login to a host, in the order of how many checks can have run.</summary>
/// <remarks>The values are part of the format.</remarks>
public enum ScanLogin
{
    /// <summary>It failed or was not tried.</summary>
    None = -1,

    /// <summary>The report does not say.</summary>
    Unknown,

    /// <summary>The local checks ran.</summary>
    Succeeded,
}
