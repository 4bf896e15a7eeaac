using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Enforcers.Nftables;

public sealed class NftablesOptionsTests
{
    [Fact]
    public void Without_settings_it_blocks_at_both_hooks()
    {
        var (options, errors) = SettingsOf.Kind("nftables", "{}");
        Assert.Empty(errors);
        var read = Assert.IsType<NftablesOptions>(options);
        Assert.Equal("massif", read.Table);
        Assert.Equal([NftablesHook.Input, NftablesHook.Forward], read.Hooks);
    }

    [Fact]
    public void Settings_are_read()
    {
        var read = (NftablesOptions)SettingsOf.Kind("nftables", "table: massif_edge2\nhooks: [forward]\n").Options;
        Assert.Equal("massif_edge2", read.Table);
        Assert.Equal([NftablesHook.Forward], read.Hooks);
    }

    [Theory]
    [InlineData("table: filter", "node.yaml:1: table: is \"filter\" (allowed: massif, or massif_ followed by lowercase letters, digits or _)")]
    [InlineData("table: massif\nhooks: [output]", "node.yaml:2: hooks[0]: is \"output\" (allowed: input, forward)")]
    [InlineData("hooks: []", "node.yaml:1: hooks: has 0 items (allowed: a list of 1 to 2 items)")]
    [InlineData("hook: input", "node.yaml:1: hook: unknown key (allowed: hooks, table)")]
    public void An_error_is_told_with_its_line(string yaml, string error) =>
        Assert.Equal([error], SettingsOf.Kind("nftables", yaml).Errors);
}
