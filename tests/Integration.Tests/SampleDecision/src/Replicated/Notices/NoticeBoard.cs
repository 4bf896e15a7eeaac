using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Notices;

internal sealed class NoticeBoard(DomainDescription domain) : StoredValue<NoticeResponse>("notice", Format, domain, new("", 0))
{
    private static readonly StateFormat Format = new StateFormat().With<NoticeResponse>("text version");
}
