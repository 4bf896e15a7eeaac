using Massif.Analysis.Inventory;

namespace Massif.Admin;

/// <summary>What a report shows about the scanner's login to a host, in the order of how many checks can have run.</summary>
internal enum ScanLogin
{
    /// <summary>It failed or was not tried.</summary>
    None = -1,

    /// <summary>The report does not say.</summary>
    Unknown,

    /// <summary>The local checks ran.</summary>
    Succeeded,
}

/// <summary>Stores with a vulnerability the login of the scan that found it.</summary>
/// <remarks>
/// The cores reject a record with another field. So the login is stored as spaces after <see cref="Vulnerability.OtherCves"/>, which
/// <see cref="ScanTable.ReadScans"/> of every release drops.
/// </remarks>
internal static class StoredLogin
{
    private static readonly ScanLogin[] BySpaces = [ScanLogin.Unknown, ScanLogin.None, ScanLogin.Succeeded];

    public static Vulnerability With(Vulnerability flaw, ScanLogin login) =>
        flaw with { OtherCves = flaw.OtherCves + new string(' ', Array.IndexOf(BySpaces, login)) };

    public static ScanLogin Of(Vulnerability flaw) => BySpaces.ElementAtOrDefault(flaw.OtherCves.Length - flaw.OtherCves.TrimEnd().Length);
}
