using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Detection;

/// <summary>Names streams for clients.</summary>
internal static class StreamNames
{
    /// <summary>Returns the name of a stream's incarnation as clients see it.</summary>
    public static SourceStream Of(DomainDescription domain, StreamIncarnation incarnation) =>
        new(domain.Nodes[incarnation.Stream.Source].Id, (byte)incarnation.Stream.Class, incarnation.Number);
}
