using System.CommandLine;
using System.Globalization;
using System.Net;
using Massif.Admin;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif tenant</c>: the organizations that share a domain with their data kept apart.</summary>
internal static class TenantCommand
{
    public static Command Create() => new Command(
        "tenant", "Manage tenants, each with its own events, rules, alarms and users (docs/operate/tenants.md).")
    {
        Add(), List(), Set(), Remove(),
    }.WithExamples("massif tenant add acme", "massif tenant ls");

    private static Command Add()
    {
        var names = new Argument<string[]>("NAME") { Description = "The new tenants.", Arity = ArgumentArity.OneOrMore };
        var days = new Option<int?>("--days") { Description = "Days to keep its events. Default: as the domain.", HelpName = "N" };
        var command = new Command("add", "Add tenants. Each starts with the built-in rules.") { names, days, Help.YesOption() };
        var quotas = new LimitOptions(command);
        command.Bind((parse, session, cancel) =>
        {
            var archive = parse.GetValue(days) is { } kept ? new DomainArchive(kept) : null;
            return TenantChange.AddAsync(
                session, parse.GetValue(names)!, tenant => quotas.Apply(parse, tenant) with { Archive = archive }, cancel);
        });
        return command.WithExamples("massif tenant add acme --days 90 --rate 5000");
    }

    private static Command Set()
    {
        var (name, yes) = (new Argument<string>("NAME") { Description = "The tenant." }, Help.YesOption());
        var command = new Command("set", "Change the quotas of a tenant. 0 removes one.") { name, yes };
        var quotas = new LimitOptions(command);
        command.Bind((parse, session, cancel) =>
            TenantChange.SetAsync(session, parse.GetValue(name)!, tenant => quotas.Apply(parse, tenant), parse.GetValue(yes), cancel));
        return command.WithExamples("massif tenant set acme --rate 10000");
    }

    private static Command Remove()
    {
        var (name, yes) = (new Argument<string>("NAME") { Description = "The tenant." }, Help.YesOption());
        var command = new Command(
            "rm",
            "Remove a tenant with its nodes and keys, and destroy its data on the cores. It waits until every core has confirmed that; " +
            "run it again to continue. A legal hold prevents it.")
        {
            name, yes,
        };
        command.Bind((parse, session, cancel) => new TenantRemoval(session, parse.GetValue(name)!).RunAsync(parse.GetValue(yes), cancel));
        return command.WithExamples("massif tenant rm acme");
    }

    private static Command List()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per tenant." };
        var command = new Command("ls", "List the tenants. A tenant's key sees only its own.") { json };
        command.Bind(async (parse, session, cancel) =>
        {
            var table = new TextTable("TENANT", "EDGES", "OPERATORS", "RATE", "MEMORY MIB", "ARCHIVE GIB", "HOLD DAYS");
            var own = session.Tenant;
            foreach (var tenant in session.Domain.PresentTenants().Where(one => own == DomainTenant.DefaultName || one.Name == own))
            {
                var edges = session.Domain.ViewOf(tenant).SourceEdges.Select(edge => edge.Id).ToList();
                var operators = (tenant.IsDefault ? session.Domain.Operators : tenant.Operators).Select(one => one.Id).ToList();
                var (name, quotas) = (tenant.Name, tenant.Quotas);
                var (rate, memory, archive, days) = (quotas.Rate, quotas.MemoryMib, quotas.ArchiveGib, quotas.HoldDays);
                var row = new { name, edges, operators, rate, memory_mib = memory, archive_gib = archive, hold_days = days };
                if (parse.GetValue(json)) Output.PrintJson(parse, row);
                else table.Row(name, Words(edges), Words(operators), Text(rate), Text(memory), Text(archive), Text(days));
            }

            if (!parse.GetValue(json)) table.Print(parse);
        });
        return command.WithExamples("massif tenant ls");

        static string Words(List<string> ids) => string.Join(' ', ids);

        static string Text(int? quota) => quota?.ToString(CultureInfo.InvariantCulture) ?? "";
    }

    private sealed class LimitOptions
    {
        private readonly Option<int?> _rate = new("--rate") { Description = "Most events per second.", HelpName = "N" };
        private readonly Option<int?> _memory = new("--memory-mib") { Description = "Memory for its state on each core.", HelpName = "N" };
        private readonly Option<int?> _archive = new("--archive-gib") { Description = "Size of its archive on each core.", HelpName = "N" };

        private readonly Option<int?> _holdDays = new("--hold-days")
        {
            Description = FormattableString.Invariant(
                $"Days for which a hold that it adds can be protected from being lifted. Default: {TenantQuotas.DefaultHoldDays}."),
            HelpName = "N",
        };

        private readonly Option<string[]> _networks = new("--output-network")
        {
            Description = "An internal network that its outputs may reach from your gateways, or none. Repeatable.",
            HelpName = "CIDR",
        };

        public LimitOptions(Command command)
        {
            command.Add(_networks);
            command.Add(_rate);
            command.Add(_memory);
            command.Add(_archive);
            command.Add(_holdDays);
        }

        public DomainTenant Apply(ParseResult parse, DomainTenant tenant)
        {
            var quotas = new TenantQuotas
            {
                Rate = Choose(_rate, tenant.Quotas.Rate),
                MemoryMib = Choose(_memory, tenant.Quotas.MemoryMib),
                ArchiveGib = Choose(_archive, tenant.Quotas.ArchiveGib),
                HoldDays = Choose(_holdDays, tenant.Quotas.HoldDays),
            };
            var networks = parse.GetValue(_networks) is [_, ..] texts ? texts.Where(text => text != "none").Select(NetworkOf) : null;
            return tenant with { Quotas = quotas, OutputNetworks = [.. networks ?? tenant.OutputNetworks] };

            int? Choose(Option<int?> option, int? present) => parse.GetValue(option) switch
            {
                null => present,
                0 => null,
                var chosen => chosen,
            };
        }

        private static IPNetwork NetworkOf(string text) => IPNetwork.TryParse(text, out var network)
            ? network
            : throw Failure.Invalid($"--output-network is {text}; allowed: a network such as 10.1.0.0/16, or none.");
    }
}
