using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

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
        var parts = value.Text.Split('/');
        var address = Address(value with { Text = parts[0] });
        if (parts.Length == 1) return (address, address);
        var bits = address.IsIPv4 ? 32 : 128;
        if (parts.Length > 2 || !int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out var prefix) || prefix > bits)
            throw new PredicateException(value, $"'{value.Text}' is not a network, such as 10.0.0.0/8");
        var hosts = prefix == bits ? UInt128.Zero : UInt128.MaxValue >> (128 - (bits - prefix));
        return (new(address.Value & ~hosts), new(address.Value | hosts));
    }

    /// <summary>Returns a number, one below the largest long at most, so that "greater than" can use the next number.</summary>
    public static long Number(Token value) =>
        long.TryParse(value.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number is > long.MinValue and < long.MaxValue
            ? number
            : throw new PredicateException(value, $"'{value.Text}' is not a number");
}
