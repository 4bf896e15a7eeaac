using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Losses;

/// <summary>The losses of history that administrators have accepted.</summary>
public sealed class AgreedWriteOffs(DomainDescription domain) : StoredValue<WriteOffsResponse>("write-offs", Format, domain, new([], 0))
{
    private static readonly StateFormat Format = new StateFormat()
        .With<WriteOffsResponse>("write_offs version")
        .With<WriteOff>("loss reason by time number")
        .With<HistoryLoss>("channel first last since until events");
}
