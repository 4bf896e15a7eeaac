using System.CommandLine;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>The options that select container records: <c>--size</c> and <c>--channel</c>.</summary>
internal sealed class RecordOptions
{
    private readonly Option<long?> _size = new("--size")
    {
        Description = "Use only the first N entries, to reproduce another party's result. Default: all of the newest checkpoint.",
        HelpName = "N",
    };

    private readonly Option<string[]> _channels = new("--channel")
    {
        Description = "Read only this ledger channel. Repeatable. Default: all.",
        HelpName = "NAME",
    };

    /// <summary>Adds the options to a command.</summary>
    public RecordOptions(Command command)
    {
        command.Add(_size);
        command.Add(_channels);
        command.Validators.Add(result =>
        {
            if (result.GetResult(_size)?.Tokens is [{ Value: var text }] && (text.StartsWith('-') || text.All(digit => digit == '0')))
                result.AddError("--size must be at least 1.");
        });
    }

    /// <summary>Returns the selected channels in a fixed order; empty for all.</summary>
    public string[] ChannelsOf(ParseResult parse) => [.. (parse.GetValue(_channels) ?? []).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Opens the records.</summary>
    /// <exception cref="LedgerGapException">The ledger does not have what the options select.</exception>
    public Task<RecordReader> OpenAsync(ParseResult parse, LedgerView ledger, CancellationToken cancel)
    {
        var newest = ledger.Checkpoint.Head.Size;
        var size = parse.GetValue(_size) ?? newest;
        return size <= newest
            ? RecordReader.OpenAsync(ledger.Reader, size, ChannelsOf(parse), cancel)
            : throw new LedgerGapException(Invariant($"the newest checkpoint has only {newest} entries, but --size is {size}."));
    }
}
