using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using static Massif.Cli.EnrollmentOptions;

namespace Massif.Cli;

internal static class AgentInviteCommand
{
    public static Command Create()
    {
        var edge = Text("--edge", "ID", "The edge to which the agents send. Default: the only one.");
        var group = Text("--group", "NAME", "The group whose central configuration they get. Default: default.");
        var uses = new Option<int?>("--uses") { Description = "How many agents can enroll with it. Default: 1.", HelpName = "N" };
        var expires = Text("--expires", "TIME", "A lifetime, or a date or timestamp. Default: 1d.");
        var address = Text("--address", "HOST:PORT", "The edge's agents listener. Default: port 2515 of its host.");
        var (paths, json) = (Paths(), new Option<bool>("--json") { Description = "Print the token as a JSON object." });
        var command = new Command("invite", "Print a new token, and the command that enrolls with it. Requires the role admin.")
        {
            edge, group, uses, expires, address, paths, json, new TenantOption(),
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var request = new InviteRequest(
                parse.GetValue(edge), parse.GetValue(group) ?? "default", parse.GetValue(uses) ?? 1, parse.GetValue(expires) ?? "1d",
                parse.GetValue(address), parse.GetValue(paths))
            {
                Tenant = null,
            };
            var (token, line, proposal) = await CreateAsync(session, request, cancel);
            var (id, end) = (token.ToInvitation().Id(), token.Expires.UtcDateTime);
            var created = new { id, token = token.Encode(), command = line, edge = token.Edge, group = token.Group, expires = end };
            if (parse.GetValue(json)) Output.PrintJson(parse, created);
            else foreach (var shown in new[] { line, token.Encode() }) session.Show(shown);
            session.Say("Run the command on the machine, and enter the token when it asks.");
            session.Say(FormattableString.Invariant($"Token {id} for {token.Edge} at {token.Address} expires at {end:u}. Keep it secret."));
            return proposal is null ? ExitCodes.Ok : Report.Print(proposal, parse, isJson: true);
        });
        return command.WithExamples("massif agent invite", "massif agent invite --group web --uses 50 --allow-path /var/log");
    }

    /// <summary>The agents of a shared edge are in the provider's fleet, and their token names the tenant.</summary>
    private static async Task<InviteResult> CreateAsync(DomainSession session, InviteRequest request, CancellationToken cancel)
    {
        var edge = session.Tenant == DomainTenant.DefaultName ? null : AgentInvitations.ChooseEdge(session.View!, request.Edge);
        if (edge is null || edge.Tenant == session.Tenant) return await AgentInvitations.CreateAsync(session, request, cancel);
        if (session.FindOperator()?.Tenant is not null)
            throw Failure.NotDone($"{edge.Id} is shared, so only the provider can invite agents to it.");
        using var provider = session.In(DomainTenant.DefaultName);
        return await AgentInvitations.CreateAsync(provider, request with { Edge = edge.Id, Tenant = session.Tenant }, cancel);
    }
}
