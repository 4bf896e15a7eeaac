namespace Massif.Domain;

/// <summary>The directories below <c>data</c> that a warden lends from a core's old instance to its new one.</summary>
public static class LentDirectories
{
    /// <summary>The directory of the archive.</summary>
    public const string Archive = "archive";

    /// <summary>The directory of the ledger.</summary>
    public const string Ledger = "ledger";

    /// <summary>Returns the name that one of them has beside the new instance's <c>data</c>.</summary>
    public static string NameOf(string part) => $"previous-{part}";
}
