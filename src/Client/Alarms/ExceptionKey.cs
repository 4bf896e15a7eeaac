using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;

namespace Massif.Client;

/// <summary>Makes the key of an exception from that of an alarm.</summary>
public static class ExceptionKey
{
    /// <summary>
    /// Returns the network of an alarm's address that people probably mean, with 256 IPv4 addresses, or 64 bits of IPv6 (RFC 4291 section
    /// 2.5.1). Null if the key has no address.
    /// </summary>
    public static string? Suggest(AlarmInfo alarm)
    {
        var address = alarm.Key.Select(one => AddressOf(one.Key, one.Value)).FirstOrDefault(one => one is not null);
        return address is { } known && AssetNetwork.TryParse($"{known}/{(known.IsIPv4 ? 24 : 64)}", out var network)
            ? network.ToString()
            : null;
    }

    /// <summary>Returns a key with a network in the place of the first address that is in it.</summary>
    /// <param name="key">The key, with the values of an alarm.</param>
    /// <param name="text">The network, as in <c>10.1.0.0/16</c>.</param>
    /// <param name="error">Gets why that is not possible; else null.</param>
    public static IReadOnlyList<ExceptionField> InNetwork(IReadOnlyList<ExceptionField> key, string text, out string? error)
    {
        var addresses = key.Index().Select(one => (one.Index, one.Item.Field, Address: AddressOf(one.Item.Field, one.Item.Value)))
            .Where(one => one.Address is not null).ToList();
        if (addresses.Count == 0)
        {
            error = $"The key {AlarmAction.KeyText(key, isExact: true)} has no address, so the exception cannot cover a network.";
            return key;
        }

        text = text.Trim();
        if (!text.Contains('/', StringComparison.Ordinal) || !AssetNetwork.TryParse(text, out var network))
        {
            error = $"\"{text}\" is not a network; use CIDR notation, such as 10.1.0.0/16 or 2001:db8::/32.";
            return key;
        }

        if (KeyNetwork.ErrorIn(addresses[0].Field, text) is { } wrong)
        {
            error = $"{wrong}.";
            return key;
        }

        if (addresses.FindIndex(one => KeyNetwork.Has(network, one.Address!.Value)) is var at && at < 0)
        {
            error = $"{string.Join(" and ", addresses.Select(one => one.Address))} is not in {network}.";
            return key;
        }

        error = null;
        var place = addresses[at].Index;
        return [.. key.Select((one, index) => index == place ? one with { Value = network.ToString() } : one)];
    }

    private static IpAddress? AddressOf(string field, string value) =>
        KeyNetwork.IsFor(field) && IpAddress.TryParse(value, out var address) ? address : null;
}
