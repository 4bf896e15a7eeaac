using Massif.Contracts;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Programs;

/// <summary>What a program is run for: an account, or else an address range.</summary>
internal readonly record struct RunTarget(AddressRange Range, string? Account = null)
{
    private const string AccountPrefix = "account=";

    /// <summary>Parses the result of <see cref="ToString"/>; null if the text is invalid.</summary>
    public static RunTarget? Parse(string text)
    {
        if (AddressRange.Parse(text, out _) is { } range) return new(range);
        var account = text.StartsWith(AccountPrefix, StringComparison.Ordinal) ? text[AccountPrefix.Length..] : null;
        return AccountName.IsValid(account) ? new(default, account) : null;
    }

    /// <summary>Returns whether runs for the two targets must keep their order.</summary>
    public bool Overlaps(RunTarget other) =>
        string.Equals(Account, other.Account, StringComparison.OrdinalIgnoreCase) && Range.Overlaps(other.Range);

    /// <inheritdoc />
    public override string ToString() => Account is null ? Range.ToString() : AccountPrefix + Account;
}
