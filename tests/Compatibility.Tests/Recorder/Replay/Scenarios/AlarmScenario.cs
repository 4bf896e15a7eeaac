using Massif.Contracts;

namespace Massif.Compatibility.Recorder;

/// <summary>Every action on alarms, exceptions, and alarms that reopen.</summary>
internal static class AlarmScenario
{
    private const long Day = 86_400;

    public static void Run(Scenario s)
    {
        s.Start();
        var ids = new List<string>();
        for (var i = 1; i <= 6; i++)
        {
            s.Attack($"203.0.113.{i}");
            ids.Add(s.LastAlarm);
        }

        Actions(s, ids[0], ids[1]);
        Invalid(s, ids[0]);
        Reopening(s, ids[2], ids[3]);
        Exceptions(s, ids[4], ids[5]);
        Times(s, ids[0]);
    }

    private static string Do(string action, string id, string more = "") => $"do: {action}\nalarms: [{id}]\n{more}";

    private static void Actions(Scenario s, string a, string b)
    {
        foreach (var (signer, text) in new[] { ("ann", ""), ("web/al", "text: \"Gr\u00fc\u00dfe <b> & \\\"quotes\\\"\\nline 2\"\n") })
        {
            s.Apply(signer, "alarms", Do("acknowledge", a, text));
            s.Apply(signer, "alarms", Do("acknowledge", $"{a}, {b}", text));
            s.Apply(signer, "alarms", Do("assign", a, $"to: olga\n{text}"));
            s.Apply(signer, "alarms", Do("assign", b, $"to: nobody-known@example.org\n{text}"));
            s.Apply(signer, "alarms", Do("assign", a, text));
            s.Apply(signer, "alarms", Do("snooze", a, $"until: {s.In(3600)}\n{text}"));
            s.Apply(signer, "alarms", Do("close", a, text));
            s.Apply(signer, "alarms", Do("close", a, text));
            s.Apply(signer, "alarms", Do("close", b, $"until: {s.In(30 * Day)}\n{text}"));
            s.Apply(signer, "alarms", Do("reopen", $"{b}, {a}", text));
        }

        for (var i = 0; i < 40; i++) s.Apply("guest", "alarms", Do("comment", b, $"text: comment {i}"));
        s.Apply("ann", "alarms", Do("comment", a, $"text: {new string('x', 1000)}"));
        s.Apply("ann", "alarms", Do("close", string.Join(", ", Enumerable.Range(1, 100).Select(i => $"a{i:x31}")))); // Unknown alarms.
        s.Apply("ann", "alarms", Do("snooze", a, $"until: {s.In(90 * Day)}"));
        s.Apply("ann", "alarms", Do("close", a, $"until: {s.In(366 * Day)}"));
        s.Restore();
    }

    private static void Invalid(Scenario s, string a)
    {
        string[] texts =
        [
            "{[", "", "- a list", "do: dance", $"alarms: [{a}]", "do: close", Do("close", ""), Do("Close", a),
            Do("ack", a), Do("close", "xyz"),
            Do("close", $"{a}, {a}"), Do("close", new string('A', 32)), Do("close", a, "colour: red"), Do("close", a, "to: olga"),
            Do("close", a, "nonce: 1"), Do("close", a, "do: close"), Do("close", a, "until: tomorrow"), Do("comment", a), Do("snooze", a),
            Do("comment", a, "text: \"\""), Do("comment", a, $"text: {new string('x', 1001)}"), Do("assign", a, "to: Not A Name"),
            Do("close", string.Join(", ", Enumerable.Range(1, 101).Select(i => $"a{i:x31}"))), "do: unexcept", "do: unexcept\nexception: 0",
        ];
        foreach (var text in texts) s.Reject("ann", "alarms", text);
        foreach (var (action, seconds) in new[] { ("snooze", 0), ("snooze", (90 * Day) + 1), ("close", -5), ("close", (366 * Day) + 1) })
            s.Reject("ann", "alarms", Do(action, a, $"until: {s.In(seconds)}"));
    }

    private static void Reopening(Scenario s, string closed, string closedUntil)
    {
        s.Apply("ann", "alarms", Do("close", closed));
        s.Apply("ann", "alarms", Do("close", closedUntil, $"until: {s.In(1500)}"));
        for (var round = 0; round < 4; round++)
        {
            s.Attack("203.0.113.3", 20);
            s.Attack("203.0.113.4", 20, "edge2");
            s.Cut("revisions are due", 700);
            if (round == 0) s.Expect(s.Host.Triage.Find(closed)!.State == AlarmState.Open, "a closed alarm to reopen");
            if (round == 0) s.Expect(s.Host.Triage.Find(closedUntil)!.State == AlarmState.Closed, "an alarm to stay closed");
        }

        s.Expect(s.Host.Triage.Find(closedUntil)!.State == AlarmState.Open, "an alarm to reopen after its time");
    }

    private static void Exceptions(Scenario s, string a, string b)
    {
        string Except(string id, string key, long seconds = 3600, string more = "text: our scanner") =>
            Do("except", id, $"rule: guess\nkey: {{{key}}}\nuntil: {s.In(seconds)}\n{more}");
        s.Apply("web/al", "alarms", Except(a, "source.ip: 203.0.113.5"));
        s.Apply("ann", "alarms", Except(b, "source.ip: 192.0.2.0/24", 366 * Day, "text: a network\nexact: true"));
        s.Apply("ann", "alarms", Except(b, "user.name: root, source.ip: 203.0.113.7"));
        s.Reject("ann", "alarms", Except(a, ""));
        s.Reject("ann", "alarms", Except(a, "source.ip: [1, 2]"));
        s.Reject("ann", "alarms", Except(a, "source.ip: 192.0.2.0/33"));
        s.Reject("ann", "alarms", Except(a, "source.ip: 192.0.2.1", 0));
        s.Reject("ann", "alarms", Except(a, "source.ip: 192.0.2.1", (366 * Day) + 1));
        s.Reject("ann", "alarms", Except(a, "source.ip: 192.0.2.1", more: ""));
        s.Reject("ann", "alarms", Except($"{a}, {b}", "source.ip: 192.0.2.1"));
        s.Reject("ann", "alarms", Except(a, string.Join(", ", Enumerable.Range(1, 9).Select(i => $"labels.f{i}: x"))));
        foreach (var address in new[] { "203.0.113.5", "192.0.2.9", "203.0.113.7" }) s.Attack(address, 10);
        s.Restore();
        s.Apply("web/olga", "alarms", "do: unexcept\nexception: 2\ntext: over");
        s.Reject("ann", "alarms", "do: unexcept\nexception: 2");
        s.Reject("ann", "alarms", "do: unexcept\nexception: 9");
        s.Apply("ann", "alarms", "do: unexcept\nexception: 3");
        s.Attack("192.0.2.9", 30);
        s.Cut("the first exception ends", 3600);
        s.Reject("ann", "alarms", "do: unexcept\nexception: 1");
        s.Attack("203.0.113.5", 30);
        s.Cut("alarms close", Day);
        s.Cut("ended exceptions are forgotten", 100 * Day);
    }

    private static void Times(Scenario s, string a)
    {
        var (ack, close) = (Do("acknowledge", a), Do("close", a));
        s.Reject("ann", "alarms", ack, -600);
        s.Apply("ann", "alarms", ack, -599);
        var signed = s.Apply("ann", "alarms", ack);
        s.Apply("ann", "alarms", close, -10); // Unlike at feature level 1, times need not rise.
        s.Submit(signed, Outcome.Rejected);
        s.Reject("ann", "alarms", ack, 301);
        s.Reject("ann", "alarms", ack, 400 * Day);
        s.Apply("ann", "alarms", ack, 300);
        s.Restore();
        s.Submit(signed, Outcome.Rejected);
        s.Cut("the receipts are forgotten", 2 * Day);
        s.Apply("bob", "alarms", close);
        s.Submit(signed, Outcome.Rejected);
    }
}
