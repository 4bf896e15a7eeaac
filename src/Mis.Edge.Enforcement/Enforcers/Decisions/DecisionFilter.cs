using System.Globalization;
using System.Net;
using Massif.Contracts;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>The conditions in the query of a request. A parameter that is unknown or empty has no effect.</summary>
internal sealed class DecisionFilter
{
    private readonly string[] _scopes;
    private readonly string[] _origins;
    private readonly string[] _containing;
    private readonly string[] _notContaining;
    private readonly string? _type;
    private readonly string? _value;
    private readonly AddressRange? _range;
    private readonly bool _mustContain;

    private DecisionFilter(IQueryCollection query, AddressRange? range, bool mustContain)
    {
        (_range, _mustContain) = (range, mustContain);
        (_type, _value) = (First(query, "type"), First(query, "value"));
        _scopes = [.. List(query, "scopes"), .. List(query, "scope")];
        _origins = List(query, "origins");
        _containing = List(query, "scenarios_containing");
        _notContaining = List(query, "scenarios_not_containing");
    }

    /// <summary>Reads a query. If it has a mistake, returns null and says which.</summary>
    public static DecisionFilter? Read(IQueryCollection query, out string error)
    {
        error = "";
        var mustContain = First(query, "contains") switch
        {
            null or "1" or "t" or "T" or "true" or "TRUE" or "True" => true,
            "0" or "f" or "F" or "false" or "FALSE" or "False" => false,
            _ => (bool?)null,
        };
        if (mustContain is null) error = "contains is not true or false";
        var text = First(query, "ip") ?? First(query, "range");
        var range = text is null ? null : RangeOf(text);
        if (text is not null && range is null) error = "ip or range is not an address or network";
        return error.Length > 0 ? null : new(query, range, mustContain == true);
    }

    /// <summary>Returns whether a block fulfils the conditions for its addresses, its cause and its kind.</summary>
    public bool Allows(Decision decision)
    {
        if (_type is not null && _type != Decision.Type) return false;
        if (_origins.Length > 0 && !_origins.Contains(Decision.Origin)) return false;
        var blocked = decision.Block.Range;
        if (_range is { } asked && !(_mustContain ? blocked.Contains(asked) : asked.Contains(blocked))) return false;
        if (_containing.Length + _notContaining.Length == 0) return true;
        var scenario = decision.Scenario;
        bool Has(string word) => scenario.Contains(word, StringComparison.OrdinalIgnoreCase);
        return (_containing.Length == 0 || _containing.Any(Has)) && !_notContaining.Any(Has);
    }

    /// <summary>Returns whether an entry of an answer fulfils the conditions for its text.</summary>
    public bool Allows(string scope, string value) =>
        (_scopes.Length == 0 || _scopes.Contains(scope, StringComparer.OrdinalIgnoreCase)) && (_value is null || _value == value);

    private static string? First(IQueryCollection query, string key) => query[key] is [{ Length: > 0 } first, ..] ? first : null;

    private static string[] List(IQueryCollection query, string key) =>
        First(query, key)?.Split(',', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static AddressRange? RangeOf(string text)
    {
        if (AddressRange.Parse(text, out _) is { } exact) return exact;
        // CrowdSec takes 192.0.2.7/24 for the network of the address.
        var slash = text.IndexOf('/', StringComparison.Ordinal);
        if (slash < 0 || AddressRange.Parse(text[..slash], out _) is not { } address) return null;
        var bytes = address.First.GetAddressBytes();
        if (!int.TryParse(text[(slash + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var prefix)) return null;
        for (var bit = prefix; bit < bytes.Length * 8; bit++) bytes[bit / 8] &= (byte)~(0x80 >> (bit % 8));
        return AddressRange.Parse(string.Create(CultureInfo.InvariantCulture, $"{new IPAddress(bytes)}/{prefix}"), out _);
    }
}
