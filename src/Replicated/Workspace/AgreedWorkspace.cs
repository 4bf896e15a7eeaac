using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Workspace;

/// <summary>The dashboards and searches that the team has saved.</summary>
public sealed class AgreedWorkspace(DomainDescription domain) : StoredValue<WorkspaceResponse>("workspace", Format, domain, new(0, []))
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<WorkspaceResponse>("version items")
        .With<WorkspaceItem>("type name text version author")
        .With<WorkspaceItemType>("dashboard search");
}
