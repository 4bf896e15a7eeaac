using System.Net;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;

namespace Massif.WebConsole;

/// <summary>What a web console needs.</summary>
/// <param name="Client">The replicas, and the certificate with which the console asks them.</param>
/// <param name="Listen">A loopback address; for a team with a certificate any address. Port 0 lets the system choose.</param>
/// <param name="SignIn">The key with which the browser of one person signs in; null for a team.</param>
public sealed record ConsoleOptions(ClientOptions Client, IPEndPoint Listen, SignInKey? SignIn)
{
    /// <summary>Gets the further domains of the console, each with its own client, key and directory.</summary>
    public IReadOnlyList<ConsoleOptions> OtherDomains { get; init; } = [];

    /// <summary>Gets the settings for a team; null for one person.</summary>
    public TeamOptions? Team { get; init; }

    /// <summary>Gets the key that signs decisions; null if the console only shows.</summary>
    public SigningKey? Key { get; init; }

    /// <summary>Gets the domain, for a console without a key; null if it is unknown. The ledger page needs it.</summary>
    public DomainDescription? Domain { get; init; }

    /// <summary>Gets the message for a domain below the floor; null for any other. With it, the console serves nothing else.</summary>
    public string? FloorError { get; init; }

    /// <summary>Gets the audit records that an earlier console in this process has left; null to start with none.</summary>
    public AuditQueue? Audit { get; init; }

    /// <summary>Gets the file that says what machines are worth (<see cref="AssetFile"/>); null for none. It may change.</summary>
    public string? Assets { get; init; }

    /// <summary>Gets the directory of the domain or client, which may have proposals and the settings of edges.</summary>
    public string? Home { get; init; }

    /// <summary>Gets the check of output definitions, whose destinations neither the console nor the cores know.</summary>
    public Action<string, ConfigErrors>? CheckOutputs { get; init; }

    /// <summary>Gets the text of the rules that hold until the first decision about rules.</summary>
    public string OwnRules { get; init; } = "";

    /// <summary>Gets the callback for one-line messages about errors; null to drop them.</summary>
    public Action<string>? Log { get; init; }

    /// <summary>Gets the pause between two questions for the state of the domain. Default 2 s.</summary>
    public TimeSpan PollPause { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Gets the age from which the last answer of the replicas is shown as old. Default 10 s.</summary>
    public TimeSpan StaleAfter { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Gets the most connections of browsers with a session. Default 2,000: an open page has one, and a few more while it loads. A quarter
    /// as many can be without one, and a sixteenth from the same address; further ones replace the oldest that have sent nothing.
    /// </summary>
    public int ConnectionsMax { get; init; } = 2_000;

    /// <summary>Gets how many pages browsers can have open together. Default 1,000. A further one says that the console is full.</summary>
    public int PagesMax { get; init; } = 1_000;

    /// <summary>Gets the clock for accounts, sessions and pages.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets the tenants that the console shows, the provider's own first; none unless there are several.</summary>
    internal string[] Tenants
    {
        get
        {
            if (Client is not { Tenant: DomainTenant.DefaultName, IsRestricted: false }) return [];
            var all = (Key?.Domain ?? Domain)?.PresentTenants() ?? [];
            var others = all.Where(one => !one.IsDefault).Select(one => one.Name).Order(StringComparer.Ordinal).ToList();
            return others.Count > 0 ? [DomainTenant.DefaultName, .. others] : [];
        }
    }
}
