using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli.Tests;

public sealed class IdmefOutputTests
{
    [Theory]
    [InlineData("idmef")]
    [InlineData("idmefv2")]
    public void The_formats_require_feature_level_2(string format)
    {
        var (text, errors) = ($"outputs: [{{name: a, gateway: g, format: {format}, to: {{kind: file, path: /a}}}}]", new ConfigErrors());
        Assert.NotNull(OutputEdit.Check("outputs", text, errors, FeatureLevels.Level2));
        Assert.Null(OutputEdit.Check("outputs", text, errors, FeatureLevels.Level1));
        Assert.EndsWith("massif domain upgrade", Assert.Single(errors.Items).Message, StringComparison.Ordinal);
    }
}
