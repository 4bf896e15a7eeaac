using System.Text.RegularExpressions;

namespace Massif.Contracts;

/// <summary>The syntax of senders and recipients of email.</summary>
public static partial class MailAddresses
{
    /// <summary>What a list must be, for error messages.</summary>
    public const string ListForm = "comma-separated addresses, such as soc@example.org";

    /// <summary>Returns whether a text is one address.</summary>
    public static bool IsValid(string text) => Address().IsMatch(text);

    /// <summary>Returns the addresses in a list; null if it is invalid.</summary>
    public static string[]? Parse(string text)
    {
        var addresses = text.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries);
        return addresses.Length is > 0 and <= 100 && addresses.All(IsValid) ? addresses : null;
    }

    [GeneratedRegex(@"^[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9.-]{1,253}\z")]
    private static partial Regex Address();
}
