namespace Massif.Cep;

/// <summary>One incarnation of a stream.</summary>
/// <param name="Edge">Id of the edge in the domain description.</param>
/// <param name="Class">Urgency class of the stream: 0 bulk, 1 urgent.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
public readonly record struct SourceStream(string Edge, byte Class, ulong Incarnation);
