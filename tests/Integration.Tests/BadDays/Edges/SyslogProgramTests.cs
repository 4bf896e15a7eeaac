using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Massif.Cli;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Real senders with the configuration in the README, up to the output of <c>massif tail events --json</c>.</summary>
[Collection(CommonDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class SyslogProgramTests(CommonDomain common)
{
    [ToolFact("rsyslogd")]
    public async Task What_logger_and_rsyslog_send_comes_out_of_tail()
    {
        var domain = common.Domain;
        using var tail = Shell.Start(
            SelfCommand.Line[0],
            [.. SelfCommand.Line.Skip(1), "tail", "events", "--json", "--domain", domain.Home]);
        using var rsyslog = Shell.Start("/usr/sbin/rsyslogd", ["-n", "-f", Configuration(domain), "-i", domain.At("rsyslog.pid")]);
        try
        {
            var seen = new List<JsonElement>();
            var reading = ReadAsync(tail, seen);
            // A tail shows only events that arrive after its start. Until it has printed something, it may not have started.
            await Wait.UntilAsync(
                async () =>
                {
                    await Senders.SendDatagramAsync(domain.Listener("syslog-udp"), "<13>is anybody there");
                    lock (seen) return seen.Count > 0;
                },
                () => "tail shows nothing");
            await Wait.UntilAsync(
                () => Task.FromResult(File.Exists(domain.At("log"))),
                () => $"rsyslog does not run: {rsyslog.HasExited}");

            var port = domain.Listener("syslog-tcp").Port.ToString(CultureInfo.InvariantCulture);
            var address = domain.Listener("syslog-tcp").Address.ToString();
            await LoggerAsync("--server", address, "--port", port, "--tcp", "by-logger-tcp");
            await LoggerAsync("--server", address, "--port", port, "--tcp", "--octet-count", "by-logger-tcp-counted");
            await LoggerAsync("--server", address, "--port", port, "--udp", "by-logger-udp");
            await LoggerAsync("--server", address, "--port", port, "--udp", "--rfc3164", "by-logger-udp-3164");
            await LoggerAsync("--socket", domain.At("log"), "by-rsyslog");

            string[] expected =
            [
                "by-logger-tcp", "by-logger-tcp-counted", "by-logger-udp", "by-logger-udp-3164",
                "by-rsyslog over tcp-counted", "by-rsyslog over tcp-lf", "by-rsyslog over udp",
            ];
            foreach (var text in expected)
            {
                await Wait.UntilAsync(() => Task.FromResult(Find(seen, text).Count > 0), () => $"tail does not show {text}");
                var one = Assert.Single(Find(seen, text));
                Assert.Equal("massif-test", one.GetProperty("process.name").GetString());
                Assert.StartsWith("edge1/", one.GetProperty("event.id").GetString(), StringComparison.Ordinal);
            }

            tail.Kill();
            await reading;
        }
        finally
        {
            if (!tail.HasExited) tail.Kill();
            if (!rsyslog.HasExited) rsyslog.Kill();
        }
    }

    private static async Task LoggerAsync(params string[] arguments)
    {
        var result = await Shell.RunAsync("logger", ["--tag", "massif-test", .. arguments]);
        Assert.True(result.Code == 0, result.Error);
    }

    private static string Configuration(LiveDomain domain)
    {
        var file = domain.At("rsyslog.conf");
        var (address, port) = (domain.Listener("syslog-tcp").Address, domain.Listener("syslog-tcp").Port);
        File.WriteAllText(file, $$"""
            global(workDirectory="{{Path.GetDirectoryName(file)}}")
            module(load="imuxsock" SysSock.Use="off")
            input(type="imuxsock" Socket="{{domain.At("log")}}" CreatePath="off")
            template(name="counted" type="string"
                string="<%PRI%>1 %TIMESTAMP:::date-rfc3339% %HOSTNAME% %APP-NAME% %PROCID% - - %msg:2:$% over tcp-counted")
            template(name="lf" type="string" string="<%PRI%>%TIMESTAMP% %HOSTNAME% %syslogtag%%msg% over tcp-lf")
            template(name="udp" type="string" string="<%PRI%>%TIMESTAMP% %HOSTNAME% %syslogtag%%msg% over udp")
            action(type="omfwd" target="{{address}}" port="{{port}}" protocol="tcp" tcp_framing="octet-counted"
                template="counted" queue.type="LinkedList" action.resumeRetryCount="-1")
            action(type="omfwd" target="{{address}}" port="{{port}}" protocol="tcp" tcp_framing="traditional"
                template="lf" queue.type="LinkedList" action.resumeRetryCount="-1")
            action(type="omfwd" target="{{address}}" port="{{port}}" protocol="udp" template="udp")

            """);
        return file;
    }

    private static async Task ReadAsync(Process tail, List<JsonElement> seen)
    {
        while (await tail.StandardOutput.ReadLineAsync() is { } line)
        {
            lock (seen) seen.Add(JsonElement.Parse(line));
        }
    }

    private static List<JsonElement> Find(List<JsonElement> seen, string message)
    {
        lock (seen)
            return [.. seen.Where(one => one.TryGetProperty("message", out var text) && text.GetString()!.Trim() == message)];
    }
}
