using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query;

/// <summary>Tells the events of one domain from those of others, when their results are merged.</summary>
/// <remarks>The places of each domain are moved to a range of their own, so that events with equal times still have one order.</remarks>
/// <param name="Name">The name of the domain, which needs no escapes.</param>
/// <param name="Number">Its rank among the domains, from 0.</param>
public sealed record DomainMark(string Name, int Number)
{
    /// <summary>The field with the name. Stored events do not have it.</summary>
    public const string Field = "massif.domain";

    /// <summary>The most domains whose results can be merged.</summary>
    public const int MaxDomains = 256;

    /// <summary>Gets the offset of its places.</summary>
    internal long Offset => (long)Number << 55;

    /// <summary>Returns a JSON object with the field as its first. A domain cannot put another's name there.</summary>
    public string AddTo(string json)
    {
        var members = json.AsSpan().Trim()[1..^1].Trim();
        if (json.Contains(Field, StringComparison.Ordinal) || json.Contains(@"\u00", StringComparison.Ordinal))
            members = string.Join(',', JsonElement.Parse(json).EnumerateObject().Where(member => !member.NameEquals(Field)));
        return $$"""{"{{Field}}":"{{Name}}"{{(members.IsEmpty ? "" : ",")}}{{members}}}""";
    }

    internal byte[] AddTo(byte[] json) => Encoding.UTF8.GetBytes(AddTo(Encoding.UTF8.GetString(json)));

    internal FeedPlace Move(FeedPlace place) => place with { Position = place.Position + (ulong)Offset };
}
