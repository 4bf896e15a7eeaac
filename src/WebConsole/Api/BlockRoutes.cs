using System.ComponentModel.DataAnnotations;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>Selects a page of blocks.</summary>
/// <param name="After">The <c>next</c> value of the previous page.</param>
/// <param name="Limit">The most items.</param>
internal sealed record BlockPageRequest(string? After = null, [Range(1, Cursors.LimitMax)] int Limit = Cursors.LimitDefault);

/// <summary>The active and pending blocks, in the order of their IDs.</summary>
/// <param name="Items">The blocks.</param>
/// <param name="Next">Pass it as <c>after</c>. Absent on the last page.</param>
internal sealed record BlockPage(IReadOnlyList<RawJson<CommandRecord>> Items, string? Next);

/// <summary>A new block.</summary>
/// <param name="Address">An IP address, or a network such as <c>198.51.100.0/28</c>.</param>
/// <param name="For">How long it holds, such as <c>12h</c>. Default: an hour.</param>
/// <param name="Reason">Why, in at most 250 characters.</param>
/// <param name="Edges">The IDs of the edges. Default: all.</param>
internal sealed record BlockBody(string Address, string? For = null, string? Reason = null, IReadOnlyList<string>? Edges = null);

/// <summary>Names the blocks to lift.</summary>
/// <param name="Address">Their address or network. The block of a larger network stays.</param>
/// <param name="Reason">Why, in at most 250 characters.</param>
internal sealed record UnblockRequest(string Address, string? Reason = null);

/// <summary>The routes that list, order and lift blocks.</summary>
internal static class BlockRoutes
{
    public static IEnumerable<ApiRoute> All =>
    [
        new ApiRoute("listBlocks", HttpMethods.Get, "/blocks", TokenScopes.BlocksPropose, "List the blocks")
            .Reads<BlockPageRequest, BlockPage>(ListAsync),
        new ApiRoute("block", HttpMethods.Post, "/blocks", TokenScopes.BlocksPropose, "Block an address, or propose it")
            .Changes<Empty, BlockBody>(Block),
        new ApiRoute("unblock", HttpMethods.Delete, "/blocks/{address}", TokenScopes.BlocksWrite, "Lift the blocks of an address")
            .Changes<UnblockRequest, Empty>(Unblock),
    ];

    private static async Task<BlockPage> ListAsync(TokenContext context, BlockPageRequest request, CancellationToken cancel)
    {
        var (now, all) = (TimeProvider.System.GetUtcNow(), (await CommandOperations.ListAsync(context, cancel)).Commands.Values);
        var blocks = all.Where(one => one.Action == CommandVerb.Deny && one.IsPresentAt(now));
        var (items, next) = Cursors.Take(blocks, one => one.Id, request.After, request.Limit);
        var status = await context.Cores.GetStatusAsync(cancel);
        var connected = BlockEnforcement.ConnectedEdges(status.Replicas, status.Faults);
        var texts = items.Select(one => Encoding.UTF8.GetBytes(BlockEnforcement.ToJson(one, connected)));
        return new([.. texts.Select(text => new RawJson<CommandRecord>(text))], next);
    }

    private static PlannedChange Block(Empty none, BlockBody body)
    {
        var range = RangeOf(body.Address);
        if (body.Edges?.FirstOrDefault(edge => !DomainNames.IsValid(edge)) is { } odd)
            throw QueryException.BadRequest($"edges: '{odd}' is not the ID of an edge.");
        var request = new CommandRequest(CommandVerb.Deny)
        {
            Addresses = [range],
            Edges = body.Edges ?? [],
            Length = body.For is { } text
                ? ApiInput.LengthOf(text, CommandRequest.LengthMin, CommandRequest.LengthMax)
                : CommandRequest.LengthDefault,
            Reason = body.Reason,
        };
        return new(ResultOf(request.Verb, range), async (context, cancel) =>
        {
            if (context.Http.Connection.RemoteIpAddress is { } own && range.Hits(AddressRange.Of(own)))
                throw Failure.NotDone($"{range} could lock you out: this request comes from it.").WithCode(RejectionCodes.Invalid);
            var block = body.For is null ? (await CommandOperations.WithoutShorteningAsync(context, request, cancel))[0] : request;
            await CommandOperations.OrderAsync(context, block, cancel);
        });
    }

    private static PlannedChange Unblock(UnblockRequest request, Empty none)
    {
        var range = RangeOf(request.Address);
        return new(ResultOf(CommandVerb.Undo, range), async (context, cancel) =>
        {
            var blocks = (await CommandOperations.ListAsync(context, cancel)).Commands.Values.Where(one => one.Action == CommandVerb.Deny);
            var own = blocks.Where(one => one.IsOpen && one.Target == range.ToString());
            string[] ids = [.. own.Select(one => one.Id).Order(StringComparer.Ordinal)];
            if (ids.Length == 0)
            {
                var other = BlockEnforcement.Covering(blocks, [range.ToString()]).FirstOrDefault();
                throw QueryException.NotFound($"There is no block of {range}.{(other is null ? "" : $" That of {other.Target} applies.")}");
            }

            await CommandOperations.OrderAsync(context, new(CommandVerb.Undo) { Commands = ids, Reason = request.Reason }, cancel);
        });
    }

    private static ActionResult ResultOf(CommandVerb verb, AddressRange range) =>
        new(YamlMap.Word(verb), ActionResult.Applied, Target: range.ToString());

    private static AddressRange RangeOf(string text) =>
        AddressRange.Parse(text, out var error) ?? throw QueryException.BadRequest($"address: {error}.");
}
