using System.CommandLine;
using System.Text;
using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>An operator's access to the table of the broker.</summary>
/// <param name="Session">The domain.</param>
/// <param name="Table">The table that f + 1 cores returned.</param>
internal sealed record TopicSession(DomainSession Session, TopicTable Table)
{
    private const int TextBytesMax = SignedText.BytesMax - (16 * 1024); // The rest is for signatures.

    /// <summary>Gives a command the option <c>--domain</c>, and an action that needs the table.</summary>
    public static Command Bind(Command command, Func<ParseResult, TopicSession, CancellationToken, Task<int>> run)
    {
        var domain = OperatorAccess.DomainOption();
        command.Add(domain);
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            return await ReadAsync(session, cancel) is { } table ? await run(parse, new(session, table), cancel) : ExitCodes.Failed;
        });
        return command;
    }

    /// <summary>Like <see cref="Bind"/>, for a command that only prints.</summary>
    public static Command BindView(Command command, Action<ParseResult, TopicSession> print) => Bind(command, (parse, topics, _) =>
    {
        print(parse, topics);
        return Task.FromResult(ExitCodes.Ok);
    });

    /// <summary>Returns the table; null after printing an error.</summary>
    public static async Task<TopicTable?> ReadAsync(DomainSession session, CancellationToken cancel)
    {
        var isSupported = session.Domain.Has(Feature.Topics);
        using var client = session.Connect();
        if (isSupported && await client.GetTopicsAsync(cancel) is { } table) return table;
        session.Say(isSupported ? session.Client.WhyUnknown("the topics") : TopicApi.NeedsUpgrade);
        return null;
    }

    /// <summary>Prints an error in the arguments, and returns the exit code.</summary>
    public int Reject(string error)
    {
        Session.Say($"Nothing was changed: {error}");
        return ExitCodes.Usage;
    }

    /// <summary>Checks a decision as the cores will. Returns null if it is valid, or the exit code after printing the error.</summary>
    public int? Check(TopicDecision decision)
    {
        if (Encoding.UTF8.GetByteCount(decision.ToString()) > TextBytesMax)
            return Reject("the change is too large for one decision; split it");
        if (TopicEditor.Apply(Session.Domain, Table, decision, out _) is not { } rejection) return null;
        var code = Reject(rejection.Message);
        return rejection.Code == RejectionCodes.Conflict ? ExitCodes.Failed : code;
    }

    /// <summary>Signs and submits a decision, or writes a proposal. Returns the exit code.</summary>
    public Task<int> SubmitAsync(TopicDecision decision, CancellationToken cancel) =>
        Decision.MakeAsync(Session, TopicTable.DecisionKind, decision.ToString(), cancel);

    /// <summary>Checks and submits a decision, and prints its changes once they are confirmed.</summary>
    public async Task<int> ChangeAsync(TopicDecision decision, CancellationToken cancel)
    {
        var code = Check(decision) ?? await SubmitAsync(decision, cancel);
        if (code == ExitCodes.Ok) Print(decision);
        return code;
    }

    /// <summary>Prints one line for each edit.</summary>
    public void Print(TopicDecision decision)
    {
        foreach (var change in TopicChanges.All(decision)) Session.Output.WriteLine(Output.Printable(ChangeWording.Of(change)));
    }
}
