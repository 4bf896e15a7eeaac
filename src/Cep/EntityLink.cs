using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>An address that a host or an account had, or from which it logged in. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Name">The host or account.</param>
/// <param name="Address">The address.</param>
/// <param name="Source">What showed it, such as <c>asset</c> or <c>dhcp</c>.</param>
/// <param name="Channel">The channel of the events that showed it; empty for an asset or scan.</param>
/// <param name="First">When it was first seen; 0 for an asset.</param>
/// <param name="Last">When it was last seen; 0 for an asset.</param>
public sealed record EntityLink(string Name, string Address, string Source, string Channel, long First, long Last)
{
    /// <summary>Returns the other side of the link for a field that names one side; null otherwise, and for a login.</summary>
    public AlarmKeyField? Across(AlarmKeyField field) => Source == "login" ? null
        : field.Value == Address ? new AlarmKeyField(Source == "vpn" ? "user.name" : "host.name", Name)
        : field.Value.Split('.')[0].Equals(Name.Split('.')[0], StringComparison.OrdinalIgnoreCase) ? new("source.ip", Address) : null;

    /// <inheritdoc />
    public override string ToString() => $"{Name} {(Source == "login" ? "came from" : "had")} {Address} ({Source}"
        + (Channel.Length == 0 ? ")" : FormattableString.Invariant($", seen {TimeOf(First):u} to {TimeOf(Last):u})"));

    private static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / 100);

    internal static EntityLink Read(ref BinaryFormReader reader) =>
        new(reader.ReadText(), reader.ReadText(), reader.ReadText(), reader.ReadText(), reader.ReadInt64(), reader.ReadInt64());

    internal void Write(IBufferWriter<byte> destination)
    {
        foreach (var text in (ReadOnlySpan<string>)[Name, Address, Source, Channel]) destination.WriteText(text);
        destination.WriteInt64(First);
        destination.WriteInt64(Last);
    }
}
