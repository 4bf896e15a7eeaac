using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Cli;

/// <summary><c>massif domain</c>: who belongs to the domain, and changes of it while events flow.</summary>
internal static class DomainCommand
{
    /// <summary>Makes the command with all others below it.</summary>
    public static Command Create()
    {
        var command = new Command(
            "domain",
            "Show and change the membership of a running domain. Each change is signed with your key, agreed on by the cores, and " +
            "starts a new epoch. The other nodes pick it up automatically.")
        {
            Show(), Diff(), Apply(), Add(), Remove(), Replace(), Rotate(), Recover(),
            DomainAuthorityCommand.Create(),
            DomainUpgradeCommand.Create(Help.YesOption()), DomainDrainCommand.Create(Help.YesOption()), DomainInviteCommand.Create(),
            DomainBackupCommands.CreateBackup(), DomainBackupCommands.CreateRestore(Help.YesOption()),
            DomainResetTimeCommand.Create(Help.YesOption()), KubernetesCommand.CreateExport(), KubernetesCommand.CreateRollout(),
        };
        return command.WithExamples(
            "massif domain show --domain /root/massif",
            "massif domain replace core4 --domain /root/massif  # after losing its disk, machine, or key",
            "massif domain add edge edge2 --address 10.0.0.11 --domain /root/massif");
    }

    private static Command Show()
    {
        var (domain, json) = (OperatorAccess.DomainOption(), new Option<bool>("--json") { Description = "Print one JSON object." });
        var text = new Option<bool>("--yaml") { Description = "Print the description as YAML, for \"massif domain apply\"." };
        var command = new Command("show", "Show the current domain description. It is confirmed by f + 1 cores.") { domain, json, text };
        command.Bind(async (parse, session, cancel) =>
        {
            if (parse.GetValue(text)) parse.InvocationConfiguration.Output.Write(DomainText.Of(session.Domain));
            else DomainView.Print(parse, session.Domain, parse.GetValue(json));
        });
        return command.WithExamples("massif domain show", "massif domain show --yaml > domain-new.yaml");
    }

    private static Command Diff()
    {
        var file = File();
        var command = new Command("diff", "Compare an edited description with the current one.") { file };
        command.Bind(async (parse, session, cancel) =>
        {
            var next = Read(session, parse.GetValue(file)!);
            foreach (var line in DomainDifference.Between(session.Domain, next)) parse.InvocationConfiguration.Output.WriteLine(line);
        });
        return command.WithExamples("massif domain diff domain-new.yaml");
    }

    private static Command Apply()
    {
        var (domain, yes) = (OperatorAccess.DomainOption(), Help.YesOption());
        var file = File();
        var force = new Option<bool>("--force") { Description = "Take a tenant from an edge even if its spooled events are lost." };
        var command = new Command(
            "apply",
            "Apply an edited domain description. Use it to change addresses, operator roles, organizations, approval rules, and " +
            "protocol constants. Start from the output of \"massif domain show --yaml\".")
        {
            file, force, domain, yes,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var next = Read(session, parse.GetValue(file)!);
            if (DomainDifference.Between(session.Domain, next).Count == 0) return new ChangeResult("Nothing would change.");
            await ReleaseChange.CheckStrandedAsync(session, next, force: false, cancel);
            if (parse.GetValue(force)) return await new DomainChange(session, parse.GetValue(yes)).RunAsync(next, [], "", cancel);
            return await EdgeDrain.ApplyAsync(session, next, parse.GetValue(yes), cancel);
        });
        return command.WithExamples("massif domain apply domain-new.yaml --yes");
    }

    private static Command Add()
    {
        var (domain, yes) = (OperatorAccess.DomainOption(), Help.YesOption());
        var role = new Argument<string>("ROLE")
        {
            Description = "What to add. A member shares the work of a core or an edge; a partner is the second machine of an edge. An " +
                "operator, console, channel, or warden needs no address.",
        };
        role.AcceptOnlyFromAmong("edge", "relay", "gateway", "core", "member", "partner", "warden", "operator", "console", "channel");
        var ids = new Argument<string[]>("ID")
        {
            Description = "IDs of the new nodes, operators, consoles, or channels. For members, give the ID of their node first; for a " +
                "partner or warden, give only the ID of its node.",
            Arity = ArgumentArity.OneOrMore,
        };
        var streamClass = new Option<StreamClass>("--class")
        {
            Description = "Traffic class of a channel; urgent events overtake bulk events. Default: bulk.",
        };
        var rights = new Option<string?>("--role")
        {
            Description = "Role of an operator. An admin can sign any change and approve proposals; an analyst manages rules and alarms " +
                "and proposes commands; a holder can only read and endorse the ledger. Default with --tenant: analyst.",
        };
        rights.AcceptOnlyFromAmong("admin", "analyst", "holder");
        var channels = new Option<string[]>("--channel")
        {
            Description = "Restrict an analyst or holder to reading this channel. The cores enforce it, and the operator is read-only. " +
                "Repeatable.",
            HelpName = "NAME",
        };
        var address = new Option<string[]>("--address")
        {
            Description = "Host name or IP address of the new node (HOST), or of one of several (ID=HOST). Members and partners also " +
                "accept HOST:PORT. With a node's first member, NODE=HOST sets where the node listens for its members. Repeatable. " +
                "Default for a node: that of the cores, if they are on loopback.",
            HelpName = "[ID=]HOST",
        };
        var spare = new Option<bool>("--spare") { Description = "Add a member that stores nothing and is used only under high load." };
        var ledger = new Option<bool>("--ledger")
        {
            Description = "Give each event of a channel a ledger entry of its own, which can be proved and erased individually.",
        };
        var command = new Command(
            "add",
            "Add nodes, operators, consoles, or channels. The command returns when the new epoch has started and DIR/nodes/ID is " +
            "complete; you can then start the node. Four cores tolerate one Byzantine fault and seven tolerate two; a single-core " +
            "domain must add three cores at once. An operator is a user with a personal signing key, and a console is a web console for " +
            "a team; both get a directory DIR/clients/ID.\n\n" +
            "By default, each listener gets the next unused port after those that the domain already uses for the same purpose. With " +
            "several IDs, a port option applies to the first, and the others count up from it as in \"massif init\".")
        {
            role, ids, address, spare, streamClass, ledger, rights, channels, domain, yes,
        };
        var (ports, organization) = (new PortOptions(), DomainInviteCommand.OrganizationOption());
        command.Add(organization);
        var tenants = DomainInviteCommand.TenantsOption();
        command.Add(tenants);
        var placement = new PlacementOptions(command, role);
        ports.AddTo(command, role);
        command.Validators.Add(result =>
        {
            var operatorRole = RoleOfOperator(result.GetValue(role), result.GetValue(rights), result.GetValue(tenants));
            if (result.GetValue(channels) is [_, ..] && operatorRole is not ("analyst" or "holder"))
                result.AddError("--channel applies only to an operator with --role analyst or --role holder.");
            if (result.GetValue(ledger) && result.GetValue(role) != "channel") result.AddError("--ledger applies only to channels.");
            if (result.GetResult(organization) is not null && result.GetValue(role) is "member" or "partner" or "channel" or "warden")
                result.AddError("--organization applies only to nodes, operators, and consoles.");
            if (result.GetResult(tenants) is not null && result.GetValue(role) is not ("edge" or "gateway" or "operator" or "console"))
                result.AddError("--tenant applies only to edges, gateways, operators, and consoles.");
            if (result.GetValue(spare) && result.GetValue(role) != "member") result.AddError("--spare applies only to members.");
            if (result.GetValue(role) == "operator" == operatorRole is not null) return;
            result.AddError("An operator needs --role admin, analyst or holder; --role applies only to operators.");
        });
        command.Bind(async (parse, session, cancel) =>
        {
            var (names, hosts, requested) = (parse.GetValue(ids)!, parse.GetValue(address)!, ports.Read(parse));
            if (parse.GetValue(role) is "operator" or "console")
            {
                var operatorRole = RoleOfOperator(parse.GetValue(role), parse.GetValue(rights), parse.GetValue(tenants));
                var what = Enum.Parse<OperatorRole>(operatorRole ?? "console", ignoreCase: true);
                return await OperatorMembership.AddAsync(
                    session, what, names, parse.GetValue(channels) ?? [], requested, parse.GetValue(organization),
                    TenantChange.TenantOfOperator(session, parse.GetValue(tenants) ?? []), parse.GetValue(yes), cancel);
            }

            if (parse.GetValue(role) == "channel")
            {
                return await ChannelChange.AddAsync(
                    session, parse.GetValue(ids)!, parse.GetValue(streamClass), parse.GetValue(ledger), parse.GetValue(yes), cancel);
            }

            if (parse.GetValue(role) == "warden") return await WardenChange.AddAsync(session, names, parse.GetValue(yes), cancel);
            if (parse.GetValue(role) == "partner")
                return await PartnerChange.AddAsync(session, names, hosts, requested, parse.GetValue(yes), cancel);
            if (parse.GetValue(role) == "member") return MemberChange.Add(session, names, hosts, requested, parse.GetValue(spare));
            var wanted = Enum.Parse<NodeRole>(parse.GetValue(role)!, ignoreCase: true);
            return await Membership.AddAsync(
                session, wanted, names, hosts, requested, parse.GetValue(organization), placement.Read(parse), parse.GetValue(yes), cancel,
                parse.GetValue(tenants));
        });
        return command.WithExamples(
            "massif domain add edge edge2 --address 10.0.0.11",
            "massif domain add operator bob --role admin  # add a second operator, who can approve commands",
            "massif domain add edge edge3 --address 10.0.0.12 --syslog-port 6000",
            "massif domain add warden edge1  # start edge1 only from a verified release",
            "massif domain add console console1",
            "massif domain add channel payments --class urgent",
            "massif domain add member core1 m1 --address 10.0.1.21  # add a machine that matches rules and stores events for core1",
            "massif domain add member edge1 p1 --address 10.0.0.21  # add a machine that parses logs for edge1",
            "massif domain add partner edge1 --address 1=10.0.0.11 --address 2=10.0.0.12  # run one edge on two machines",
            "massif domain add core core2 core3 core4 --address core2=10.0.1.2 --address core3=10.0.1.3 --address core4=10.0.1.4");
    }

    private static string? RoleOfOperator(string? added, string? chosen, string[]? tenants) =>
        chosen ?? (added == "operator" && tenants is [_, ..] ? "analyst" : null);

    private static Command Remove()
    {
        var (domain, yes, id) = (OperatorAccess.DomainOption(), Help.YesOption(), Id());
        var force = new Option<bool>("--force") { Description = "Remove the node or member even if events stored only there are lost." };
        var warden = new Option<bool>("--warden") { Description = "Remove only the warden of the node." };
        var command = new Command(
            "remove",
            "Remove a node, member, operator, console, or channel. A removed node is rejected from the next epoch on; stop it " +
            "afterward. An edge is removed only after the cores have received every event in its spool. A member that stores " +
            "archive blocks is drained first; with --force, its core abstains from searches that need them.")
        {
            id, domain, yes, force, warden,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            if (parse.GetValue(warden)) return await WardenChange.RemoveAsync(session, parse.GetValue(id)!, parse.GetValue(yes), cancel);
            if (OperatorMembership.Has(session.Domain, parse.GetValue(id)!))
                return await OperatorMembership.RemoveAsync(session, parse.GetValue(id)!, parse.GetValue(yes), cancel);
            if (ChannelChange.Has(session.Domain, parse.GetValue(id)!))
                return await ChannelChange.RemoveAsync(session, parse.GetValue(id)!, parse.GetValue(yes), cancel);
            if (session.Domain.Find(parse.GetValue(id)!) is null && new MemberFiles(session).Find(parse.GetValue(id)!) is { } member)
                return await MemberRemoval.RemoveAsync(session, MemberDrain.Of(session, member), parse.GetValue(force), cancel);
            return await Membership.RemoveAsync(
                session, parse.GetValue(id)!, parse.GetValue(yes), parse.GetValue(force), cancel);
        });
        return command.WithExamples(
            "massif domain remove edge2",
            "massif domain remove edge2 --force  # the machine is permanently lost", "massif domain remove bob");
    }

    private static Command Replace()
    {
        var (domain, yes, id) = (OperatorAccess.DomainOption(), Help.YesOption(), Id());
        var force = new Option<bool>("--force") { Description = "Replace a core even if an output or the archives lose events." };
        var command = new Command(
            "replace",
            "Replace a node that lost its disk, machine, or key. The new node has new keys, the same addresses, and no data. The " +
            "command returns when the new epoch has started and DIR/nodes/ID contains the new node; you can then start it. The old " +
            "directory is moved to DIR/replaced.")
        {
            id, domain, yes, force,
        };
        command.Bind((parse, session, cancel) =>
            Membership.ReplaceAsync(session, parse.GetValue(id)!, parse.GetValue(yes), parse.GetValue(force), cancel));
        return command.WithExamples("massif domain replace core4 --domain /root/massif --yes");
    }

    private static Command Rotate()
    {
        var (domain, yes) = (OperatorAccess.DomainOption(), Help.YesOption());
        var command = new Command(
            "rotate",
            "Start a new epoch with the same members. Every pair of nodes gets new MAC keys, and votes lost in the previous epoch no " +
            "longer matter. MAC keys are derived from the nodes' key files, so if a key file was stolen, use \"massif domain replace " +
            "ID\" instead.")
        {
            domain, yes,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var next = DomainEdit.Next(session.Domain, session.Domain.Nodes);
            return await new DomainChange(session, parse.GetValue(yes)).RunAsync(next, [], "", cancel);
        });
        return command.WithExamples("massif domain rotate --yes");
    }

    private static Command Recover()
    {
        var (domain, yes) = (OperatorAccess.DomainOption(), Help.YesOption());
        var lost = new Option<string[]>("--lost")
        {
            Description = "A core that is unreachable and permanently lost. It gets new keys. Repeatable.",
            HelpName = "ID",
        };
        var without = new Option<string[]>("--without")
        {
            Description = "A core that is reachable but compromised. It gets new keys. Repeatable.",
            HelpName = "ID",
        };
        var state = new Option<string?>("--state")
        {
            Description = "Restart from this core's state when the cores disagree. Without this option, the command explains the " +
                "consequences of each choice.",
            HelpName = "ID",
        };
        var command = new Command(
            "recover",
            "Restart a domain after more than f cores lost their disks. The domain resumes from the latest state that f + 1 cores hold, " +
            "and cores with an empty disk fetch that state from the others. Events that were not yet agreed on are still in the edges' " +
            "spools.")
        {
            lost, without, state, domain, yes,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var options = new RecoveryOptions(
                parse.GetValue(lost) ?? [], parse.GetValue(without) ?? [], parse.GetValue(state), parse.GetValue(yes));
            return await new DomainRecovery(session).RunAsync(options, cancel);
        });
        return command.WithExamples(
            "massif domain recover --domain /root/massif",
            "massif domain recover --lost core3 --lost core4  # two machines are permanently lost");
    }

    private static DomainDescription Read(DomainSession session, string file)
    {
        var (wanted, errors) = DomainDescription.Load(file);
        if (errors.Count > 0) throw Failure.Of(errors);
        if (wanted!.Epoch == session.Domain.Epoch && wanted.FeatureLevel != session.Domain.FeatureLevel)
        {
            throw Failure.Invalid(string.Create(
                CultureInfo.InvariantCulture,
                $"{file}: {FeatureLevels.Key} is {wanted.FeatureLevel}, but the domain is at level {session.Domain.FeatureLevel}. " +
                $"The level cannot be lowered, and only \"{Features.UpgradeCommand}\" raises it."));
        }

        if (wanted.Epoch == session.Domain.Epoch && wanted.Archive != session.Domain.Archive)
            throw Failure.Invalid($"{file}: the section archive differs from the domain's. Use massif retention set or archive set.");
        if (wanted.Epoch == session.Domain.Epoch) return DomainEdit.Next(session.Domain, wanted);
        throw Failure.Invalid(string.Create(
            CultureInfo.InvariantCulture,
            $"{file} is based on epoch {wanted.Epoch}, but the domain is in epoch {session.Domain.Epoch}. " +
            $"Start from: massif domain show --yaml"));
    }

    private static Argument<string> Id() => new("ID") { Description = "ID of the node." };

    private static Argument<string> File() => new("FILE") { Description = "The edited domain description." };
}
