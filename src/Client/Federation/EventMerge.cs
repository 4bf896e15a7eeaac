using System.Globalization;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Query.Results;

namespace Massif.Client;

/// <summary>Merges one page of events from the pages of several domains, by time and then by domain.</summary>
/// <remarks>
/// What is left of a domain's page stays in the scope, so that an export reads each event once. The cursor does not depend on that: for
/// each domain with further events, it has the name, the cursor of its page, and how many events of that are used.
/// </remarks>
internal sealed class EventMerge(List<DomainSearch> domains, SearchRequest request, bool isByTime)
{
    private const int MaxBufferedEvents = 100_000, MinPage = 50;

    /// <summary>Returns the page; null if a domain has failed.</summary>
    /// <exception cref="SearchException">The cursor is invalid.</exception>
    public async Task<JsonElement?> RunAsync(CancellationToken cancel)
    {
        var limit = Math.Min(request.Limit, Math.Max(MinPage, MaxBufferedEvents / domains.Count));
        var own = request with { Limit = limit, From = null, OnProgress = null };
        var readers = StartOfPage().Select(start => new Reader(start.Domain, own, start.From, start.Used, isByTime)).ToList();
        await Task.WhenAll(readers.Select(reader => reader.FillAsync(cancel)));
        if (domains.Exists(one => one.HasFailed)) return null;
        ShareMerge.RequireSameTables(domains);

        var sign = request.NewestFirst ? -1 : 1;
        var heads = new PriorityQueue<Reader, (Int128, int)>();
        readers.ForEach(Enqueue);
        var (page, count) = (new StringBuilder("""{"events":["""), 0);
        while (!IsFull() && heads.TryDequeue(out var reader, out _))
        {
            page.Append(count++ > 0 ? "," : "").Append(reader.Take());
            if (IsFull()) break;
            await reader.FillAsync(cancel);
            if (reader.Domain.HasFailed) return null;
            Enqueue(reader);
        }

        page.Append(']');
        if (readers.FindAll(reader => reader.HasMore) is [_, ..] open)
            page.Append(",\"next\":\"").Append(JsonEncodedText.Encode(string.Join(',', open.Select(reader => reader.Cursor)))).Append('"');
        return JsonElement.Parse(page.Append('}').ToString());

        bool IsFull() => count == request.Limit || page.Length >= PartialResult.MaxPageBytes;

        void Enqueue(Reader reader)
        {
            if (reader.NextTime is { } time) heads.Enqueue(reader, ((Int128)time * sign, reader.Domain.Mark.Number * sign));
        }
    }

    private List<(DomainSearch Domain, string? From, int Used)> StartOfPage()
    {
        if (request.From is null) return domains.ConvertAll(one => (one, default(string), 0));
        List<(DomainSearch Domain, string? From, int Used)> starts = [];
        foreach (var own in request.From.Split(','))
        {
            if (own.Split(':') is not [var name, var from, var number] || domains.Find(one => one.Name == name) is not { } domain
                || !int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var used)
                || starts.Exists(start => start.Domain == domain))
                throw new SearchException("from must be the value of next in the previous page of the same search");
            starts.Add((domain, from is "" ? null : from, used));
        }

        return starts;
    }

    /// <summary>Reads the events of one domain, from some way into one of its pages.</summary>
    private sealed class Reader(DomainSearch domain, SearchRequest request, string? from, int used, bool isByTime)
    {
        private (long Time, JsonElement Json)[]? _events;
        private string? _next;

        public DomainSearch Domain => domain;

        public bool HasMore => used < _events!.Length || _next is not null;

        public long? NextTime => used < _events!.Length ? _events[used].Time : null;

        public string Cursor => used < _events!.Length ? $"{domain.Name}:{from}:{used}" : $"{domain.Name}:{_next}:0";

        public string Take() => domain.Mark.AddTo(_events![used++].Json.GetRawText());

        /// <summary>Reads pages until one has the next event, there are no more, or the domain fails.</summary>
        public async Task FillAsync(CancellationToken cancel)
        {
            while (_events is null || (used >= _events.Length && _next is not null))
            {
                if (_events is not null) (from, used) = (_next, used - _events.Length);
                var own = domain.RequestFor(request with { From = from });
                var key = own with { Scope = null, Limit = 0 };
                var page = domain.State.Page is var (asked, kept) && asked == key ? kept : await domain.AskAsync(own, cancel);
                if (page is not { } json) return;
                if (!TryRead(json))
                {
                    domain.Fail("its cores sent an invalid response");
                    return;
                }

                domain.State = domain.State with { Page = (key, json) };
            }
        }

        private bool TryRead(JsonElement page)
        {
            try
            {
                _events = [.. page.GetProperty("events").EnumerateArray().Select((one, i) => (i < used ? 0 : TimeOf(one), one))];
                _next = page.TryGetProperty("next", out var next) ? next.GetString() : null;
                return _next is null || (_events is not [] && _next.AsSpan().IndexOfAny(',', ':') < 0);
            }
            catch (Exception malformed) when (DomainSearch.IsMalformed(malformed))
            {
                return false;
            }
        }

        private long TimeOf(JsonElement found)
        {
            var times = FoundTimes.Of(found);
            return Rfc3339.TryParse(isByTime ? times.Happened : times.Arrived, out var time) ? time : throw new FormatException();
        }
    }
}
