using System.Text;

namespace Massif.Events.Tests;

/// <summary>Seeded batches whose lines repeat a few templates, with every oddity that the columnar encoding has a limit for.</summary>
internal sealed class RandomBatches(int seed)
{
    private static readonly string[] Separators = [" ", " ", ": ", "[", "]: ", "=", "\"", "-", "/", ", ", new string(' ', 40)];
    private static readonly string[] Vocabulary = ["Failed", "password", "for", "root", "GET", "é", "a.b_c", "ssh2", "PASSword", "x"];
    private static readonly EventField[] Fields = [EventField.Host, EventField.App, EventField.Message, EventField.UserName];

    private readonly Random _random = new(seed);

    public byte[] Next(int events)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        var templates = Enumerable.Range(0, _random.Next(1, 8)).Select(_ => _random.Next()).ToArray();
        for (var i = 0; i < events; i++)
        {
            Fill(draft, new(templates[_random.Next(templates.Length)]));
            if (!builder.TryAdd(draft)) break;
        }

        return builder.Build();
    }

    private void Fill(EventDraft draft, Random template)
    {
        var (line, bounds) = (new List<byte>(), new List<int> { 0 });
        var words = template.Next(20) == 0 ? template.Next(250, 270) : template.Next(0, 24);
        for (var word = 0; word < words; word++)
        {
            if (word > 0 || template.Next(2) == 0) line.AddRange(Encoding.UTF8.GetBytes(Separators[template.Next(Separators.Length)]));
            bounds.Add(line.Count);
            line.AddRange(Word(template));
            bounds.Add(line.Count);
        }

        draft.Reset([.. line]);
        draft.TimeObserved = _random.Next(50) == 0 ? _random.NextInt64(long.MinValue, long.MaxValue) : Samples.Observed + _random.Next(9);
        if (template.Next(2) == 0) draft.Time = _random.NextInt64(long.MinValue, long.MaxValue) >> template.Next(64);
        draft.Severity = template.Next(8);
        foreach (var field in Fields)
        {
            var (one, other) = (bounds[template.Next(bounds.Count)], bounds[template.Next(bounds.Count)]);
            if (template.Next(6) == 0) one = _random.Next(line.Count + 1); // Inside a word.
            if (template.Next(5) == 0) draft.SetText(field, Encoding.UTF8.GetBytes($"copy{_random.Next(20)} of Value"));
            else if (template.Next(5) > 0) draft.SetText(field, draft.Raw[Math.Min(one, other)..Math.Max(one, other)]);
        }

        if (template.Next(2) == 0) draft.SetAddress(EventField.SourceAddress, IpAddress.FromIPv4(0xC000_0200 + (uint)_random.Next(256)));
        if (template.Next(2) == 0) draft.SetNumber(EventField.NetworkBytes, (uint)_random.NextInt64(uint.MaxValue));
        if (template.Next(2) == 0) draft.SetNumber(EventField.SourcePort, (uint)_random.Next(65_536));
        if (template.Next(4) == 0) draft.AddAttribute("id"u8, _random.Next(1_000));
    }

    private byte[] Word(Random template)
    {
        var (kind, constant) = (template.Next(40), Vocabulary[template.Next(Vocabulary.Length)]);
        return kind switch
        {
            0 => [.. Enumerable.Range(0, _random.Next(4)).Select(_ => (byte)_random.Next(256))],
            1 => [.. Enumerable.Repeat((byte)'w', _random.Next(254, 258))],
            2 => [.. Enumerable.Repeat((byte)'v', _random.Next(14, 35)), (byte)('0' + _random.Next(2))],
            < 8 => Encoding.UTF8.GetBytes(Vocabulary[_random.Next(Vocabulary.Length)]),
            < 16 => Encoding.UTF8.GetBytes($"user{_random.Next(2_000)}"),
            _ => Encoding.UTF8.GetBytes(constant),
        };
    }
}
