using Massif.Configuration;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Modules;

namespace Massif.Replicated;

internal static class ReplicatedAssets
{
    public static StateModule Create(ModuleSet state, Func<Assets, string?> check)
    {
        var assets = new AgreedAssets(state.Domain);
        var tenant = state.Domain.Tenant;
        var plain = Math.Max(tenant.Scale(YamlDocument.FileBytesMax), AssetsHandler.MinBytes);
        return new(
            Feature.Assets, [assets], [new AssetsHandler(assets, check, tenant)],
            [new("assets, parsed and as text, with their copies", 4 * (plain + Math.Min(plain, SignedText.BytesMax)))]);
    }
}
