using Massif.Events;

namespace Massif.Archive.Blocks;

/// <summary>The index of a packed block. It proves that a value or a text is absent, so that a search can skip the block.</summary>
internal interface IBlockIndex
{
    /// <summary>Gets the channels of the block's events; null if they are not known.</summary>
    IReadOnlyList<string>? Channels { get; }

    /// <summary>Returns whether the values of a field are indexed.</summary>
    static bool Has(EventField field) => field is EventField.Host or EventField.App or EventField.UserName
        or EventField.SourceAddress or EventField.SourceHost or EventField.SourceUser or EventField.SourceMac
        or EventField.DestinationAddress or EventField.DestinationHost or EventField.DestinationUser or EventField.DestinationMac
        or EventField.PeerAddress or EventField.PeerSubject
        or EventField.Action or EventField.Dataset or EventField.Code or EventField.RuleName or EventField.UrlDomain
        or EventField.DnsQuestion;

    /// <summary>Reads the kinds of events; null if the index has none.</summary>
    /// <param name="withMessages">Whether to read their messages, which takes longer.</param>
    /// <exception cref="IOException">They are damaged.</exception>
    EventKinds? ReadKinds(bool withMessages);

    /// <summary>Returns whether an event may have this value in an indexed text field.</summary>
    bool MayHave(EventField field, ReadOnlySpan<byte> value);

    /// <summary>Returns whether an event may have this address in an indexed field.</summary>
    bool MayHave(EventField field, IpAddress address);

    /// <summary>Returns whether a text of an event may contain these bytes.</summary>
    bool MayHave(ReadOnlySpan<byte> part);

    /// <summary>Returns whether a text of an event may contain these bytes, ignoring the case of a to z.</summary>
    bool MayHaveInAnyCase(ReadOnlySpan<byte> part);
}
