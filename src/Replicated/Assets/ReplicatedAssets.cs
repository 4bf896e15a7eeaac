using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated;

internal static class ReplicatedAssets
{
    public static StateModule Create(ModuleSet state, Func<Assets, string?> check)
    {
        var assets = new AgreedAssets(state.Domain);
        return new(
            Feature.Assets, [assets], [new AssetsHandler(assets, check)],
            [new("assets, parsed and as text, with their copies", (4L * YamlDocument.FileBytesMax) + (4L * SignedText.BytesMax))]);
    }
}
