using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Reads the values in a condition, and refuses those that a field can never have.</summary>
internal static class TokenValues
{
    /// <summary>Returns the number of a word in its list, where a missing word is empty.</summary>
    /// <remarks>A word that is not in it is a typing error, and the condition could never be true.</remarks>
    public static int Word(Token value, string field, ImmutableArray<string> words)
    {
        var number = value.Text.Length > 0 ? words.IndexOf(value.Text) : -1;
        if (number >= 0) return number;
        var allowed = string.Join(", ", words.Where(word => word.Length > 0));
        throw new PredicateException(value, $"'{value.Text}' is not a value of '{field}'; allowed are {allowed}");
    }

    /// <summary>Returns an address.</summary>
    public static IpAddress Address(Token value) =>
        IpAddress.TryParse(Encoding.UTF8.GetBytes(value.Text), out var address)
            ? address
            : throw new PredicateException(value, $"'{value.Text}' is not an IP address");

    /// <summary>Returns the first and last address of a network such as <c>10.0.0.0/8</c>, or twice a single address.</summary>
    public static (IpAddress First, IpAddress Last) Network(Token value)
    {
        if (TryNetwork(value.Text, out var network)) return network;
        _ = Address(value with { Text = value.Text.Split('/')[0] });
        throw new PredicateException(value, $"'{value.Text}' is not a network, such as 10.0.0.0/8");
    }

    /// <summary>Reads a network or a single address.</summary>
    public static bool TryNetwork(string text, out (IpAddress First, IpAddress Last) network)
    {
        network = default;
        var parts = text.Split('/');
        if (parts.Length > 2 || !IpAddress.TryParse(Encoding.UTF8.GetBytes(parts[0]), out var address)) return false;
        var bits = address.IsIPv4 ? 32 : 128;
        var prefix = bits;
        if (parts.Length > 1 && (!int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out prefix) || prefix > bits))
            return false;
        var hosts = prefix == bits ? UInt128.Zero : UInt128.MaxValue >> (128 - (bits - prefix));
        network = (new(address.Value & ~hosts), new(address.Value | hosts));
        return true;
    }

    /// <summary>Returns an integer.</summary>
    public static long Number(Token value) => TryNumber(value.Text, out var number) ? number : throw NoNumber(value);

    /// <summary>Reads an integer, one below the largest long at most, so that "greater than" can use the next number.</summary>
    public static bool TryNumber(string text, out long number) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number)
        && number is > long.MinValue and < long.MaxValue;

    /// <summary>Returns a number that can have a fraction and an exponent.</summary>
    public static ExactNumber Exact(Token value) => ExactNumber.Parse(value.Text, out var number) switch
    {
        NumberForm.Exact => number,
        NumberForm.BeyondLimits => throw new PredicateException(value, ExactNumber.Limits),
        _ => new(Number(value)),
    };

    /// <summary>Rewrites a number such as <c>22.0</c> for a field that holds integers.</summary>
    public static Token Whole(Token value) => Exact(value).ToString() is var text && TryNumber(text, out _)
        ? value with { Text = text }
        : throw new PredicateException(value, $"'{value.Text}' is not a number that this field can have; it holds 64-bit integers");

    private static PredicateException NoNumber(Token value) => new(value, $"'{value.Text}' is not a number");
}
