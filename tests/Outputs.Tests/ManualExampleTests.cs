using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Outputs.Tests;

public sealed class ManualExampleTests
{
    private const string Output = "  - name: example\n    gateway: gateway1\n";

    [Theory]
    [InlineData("s3.md", 0, Output)]
    [InlineData("tickets.md", 0, Output + "    send: incidents\n")]
    [InlineData("formats.md", 0, "")]
    [InlineData("formats.md", 1, Output + "    to:\n      kind: syslog\n      host: siem.example\n")]
    public void An_example_is_valid_and_survives_a_change_of_the_outputs(string page, int index, string before)
    {
        var root = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(root!.FullName, "Massif.sln"))) root = root.Parent;
        var text = File.ReadAllText(Path.Combine(root.FullName, "docs", "outputs", page)).Split("```yaml\n")[index + 1].Split("```")[0];
        var errors = new ConfigErrors();
        var outputs = OutputList.Parse(page, $"outputs:\n{before}{text}", errors)!;
        OutputSettings.Check(outputs);
        var paused = OutputList.Parse(page, outputs.With(outputs.Outputs[0].Name, "paused", "true"), errors)!;
        Assert.Empty(errors.Items);
        Assert.True(outputs.IsSteeredTo(paused));
    }
}
