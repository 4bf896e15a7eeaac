namespace Massif.Client;

/// <summary>The state of a source, the most urgent first.</summary>
public enum SourceState
{
    /// <summary>An edge has reported it silent, and nothing arrives.</summary>
    Silent,

    /// <summary>An edge has reported a part of it silent, such as one application of a host.</summary>
    PartlySilent,

    /// <summary>An edge has reported a jump in its share of unparsed lines.</summary>
    MoreUnparsed,

    /// <summary>It has recent events.</summary>
    Sending,

    /// <summary>It has no recent events, and no edge has reported that as unusual.</summary>
    Idle,
}
