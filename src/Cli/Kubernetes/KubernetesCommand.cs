using System.CommandLine;
using Massif.Admin;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The commands for the Helm chart.</summary>
internal static class KubernetesCommand
{
    public static Command CreateExport()
    {
        var target = new Option<string>("--out") { Description = "The directory to write to.", HelpName = "DIR", Required = true };
        var nodes = new Option<string[]>("--node")
        {
            Description = "A node or team console for this cluster. Repeatable. Default: all whose keys are in the domain directory.",
            HelpName = "ID",
        };
        var inline = new Option<bool>("--inline")
        {
            Description = "Put the public files into values.yaml instead of configmaps.yaml, so that the release has all but the Secrets.",
        };
        var command = new Command(
            "kubernetes",
            "Write the files for the Helm chart. These are values.yaml, configmaps.yaml, and secrets.yaml, which alone contains private " +
            "keys. The CA's key and the operators' keys are left out. No node needs to be running.")
        {
            target, nodes, inline, OperatorAccess.DomainOption(),
        };
        command.SetAction(parse =>
        {
            var (home, to, streams) = (DomainLocation.Of(parse), parse.GetValue(target)!, parse.InvocationConfiguration);
            if (to.Length == 0) throw Failure.Invalid("--out is empty.");
            var (domain, errors) = DomainDescription.Load(Path.Combine(home, "domain.yaml"));
            var export = new ChartExport(home, domain ?? throw Failure.Of(errors)) { Inlines = parse.GetValue(inline) };
            var ids = export.Write(to, parse.GetValue(nodes) ?? []);
            foreach (var warning in export.Warnings) streams.Error.WriteLine($"Warning: {warning}");
            var configMaps = export.Inlines ? "" : $" -f {Path.Combine(to, "configmaps.yaml")}";
            streams.Output.WriteLine($"""
                Wrote the files of {string.Join(", ", ids)}. Next, run:
                  kubectl apply --server-side -f {Path.Combine(to, "secrets.yaml")}{configMaps}
                  helm upgrade --install massif packaging/helm/massif -f {Path.Combine(to, "values.yaml")}
                """);
        });
        return command.WithExamples("massif domain kubernetes --out k8s --domain /root/massif");
    }

    public static Command CreateRollout()
    {
        var ids = new Argument<string[]>("ID") { Description = "The cores in this namespace.", Arity = ArgumentArity.OneOrMore };
        var command = new Command("rollout", "Restart outdated core pods one at a time. The Helm chart runs this in an upgrade.") { ids };
        command.SetAction((parse, cancel) =>
            CoreRollout.RunAsync(parse.GetValue(ids)!, parse.InvocationConfiguration.Output.WriteLine, cancel));
        return command.WithExamples("massif domain rollout core1 core2 core3 core4");
    }
}
