using System.Text;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>The step <c>mask</c>.</summary>
public sealed class MaskTests
{
    private const string Header = "<13>Dec  1 10:00:00 gate shop: ";
    private const string Card = @"{pattern: '\b\d{12}(\d{4})\b', with: 'xxxx\1'}";

    [Theory]
    [InlineData(Card, "a 4000111122223333 b 4000111122224444", "a xxxx3333 b xxxx4444", "40001111")]
    [InlineData(Card, """{"msg":"a\n4000111122223333","n":4000111122223333}""", """{"msg":"a\nxxxx3333","n":xxxx3333}""", "40001111")]
    [InlineData(Card, """{"msg":"a","4000111122223333":"b"}""", """{"msg":"a","xxxx3333":"b"}""", "40001111")]
    [InlineData(Card, "GET /?q=card%204000111122223333", "GET /?q=card%20xxxx3333", "40001111")]
    [InlineData(@"{pattern: '(?<a>\d{4})( \d{4}){3}', with: '${a} $$'}", "/?c=4000+1111+2222+3333", "/?c=4000+$$", "1111")]
    [InlineData(@"{pattern: '\w+@\w+\.com'}", """{"msg":"zoe\u0040a.com","u":"?zoe%2540a.com"}""", """{"msg":"***","u":"?***"}""", "zoe")]
    [InlineData(@"{pattern: '(pw=)\S+', with: '$1***'}", "level=info msg=hi pw=hunter2 n=2", "level=info msg=hi pw=*** n=2", "hunter2")]
    [InlineData("""{pattern: '(?<="pw":").*?(?="})', with: ''}""", """{"msg":"a","pw":"hun\u0074er2"}""", """{"msg":"a","pw":""}""", "er2")]
    [InlineData(@"{pattern: '^\d{3}-\d{4}$'}", "level=info msg=hi phone=555-0199", "level=info msg=hi phone=***", "0199")]
    public void A_value_disappears_from_all_stored_bytes(string mask, string message, string expected, string secret)
    {
        var pipeline = new TestPipeline($"pipeline:\n  - mask: {mask}");
        var one = pipeline.Take(Header + message)!.Value;
        Assert.Equal(Header + expected, one.GetProperty("event.original").GetString());
        Assert.DoesNotContain(secret, one.ToString() + pipeline.StoredBytes, StringComparison.Ordinal);
    }

    [Fact]
    public void Addresses_and_numbers_are_masked_and_other_values_stay()
    {
        var one = new TestPipeline(@"pipeline: [{mask: {pattern: '10\.1\.2\.3|54321'}}, {label: {n: '1'}}, {mask: {pattern: 'ssh2'}}]")
            .Take("<38>Dec  1 10:00:00 gate sshd[1]: Failed password for ann from 10.1.2.3 port 54321 ssh2");
        FieldStepTests.AssertFields(one, "source.ip= labels.source.ip=*** source.port= labels.source.port=*** user.name=ann labels.n=1");
    }

    [Fact]
    public void A_sender_cannot_hide_its_address_by_using_it_as_the_secret()
    {
        var one = new TestPipeline(@"pipeline: [{mask: {pattern: 'pw=\S+', with: 'pw=?'}}]")
            .Take("<38>Dec  1 10:00:00 gate sshd[1]: Failed password for pw=10.1.2.3 from 10.1.2.3 port 22 ssh2");
        FieldStepTests.AssertFields(one, "source.ip=10.1.2.3 user.name=pw=?");
    }

    [Fact]
    public void The_hexadecimal_arguments_of_auditd_are_masked()
    {
        var hex = Convert.ToHexString(Encoding.ASCII.GetBytes("mysql\0--password=hunter2"));
        var pipeline = new TestPipeline(@"pipeline: [{mask: {pattern: '(--password=)\S+', with: '$1x'}}]");
        var stored = pipeline.Take($"type=PROCTITLE msg=audit(1700000000.000:1): proctitle={hex}") + pipeline.StoredBytes;
        Assert.DoesNotContain(hex[^14..], stored, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", stored, StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_that_an_earlier_step_has_replaced_is_not_stored()
    {
        var pipeline = new TestPipeline($"pipeline: [{{set: {{host.name: '\"a\"'}}}}, {{mask: {Card}}}]")
        {
            Known = new MessageFacts { Host = "4000111122223333"u8.ToArray() },
        };
        pipeline.Take("hello");
        Assert.DoesNotContain("40001111", pipeline.StoredBytes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("lower(labels.key)", "key_***")]
    [InlineData("upper(message)", "KEY_*** IS NEW")]
    [InlineData("replace(labels.key, \"-\", \"\")", "Key_***")]
    [InlineData("replace(upper(substr(labels.key, 5)), \"-\", \"\")", "***")]
    [InlineData("\"<\" . substr(labels.key, 6, 8) . \">\"", "<***>")]
    [InlineData("lower(substr(labels.key, 9, 4))", "***")]
    [InlineData("len(labels.key)", "19")]
    [InlineData("if(match(message, \"Key_\"), \"yes\", \"no\")", "yes")]
    public void What_an_earlier_expression_has_made_of_a_value_is_masked_too(string expression, string expected)
    {
        const string Key = "Key_Ärg-7Zq-X4k-Tw9";
        var pipeline = new TestPipeline($$"""
            pipeline:
              - set: {labels.a: '{{expression}}', labels.b: '{{expression}}', user.name: '{{expression}}'}
              - rename: {labels.b: labels.c}
              - mask: {pattern: '(Key_)[^\s"]+', with: '$1***'}
            """);
        var one = pipeline.Take($$"""{{Header}}{"msg":"{{Key}} is new","key":"{{Key}}"}""")!.Value;
        Assert.All(["labels.a", "labels.c", "user.name"], name => Assert.Equal(expected, one.GetProperty(name).ToString()));
        Assert.DoesNotContain("7zq", pipeline.StoredBytes, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void A_line_that_is_too_costly_to_search_is_withheld()
    {
        var one = new TestPipeline("pipeline: [{mask: {pattern: '(?=[a-z]+-)a[01]'}}]").Take($"{Header}{new string('a', 30_000)}- a1-");
        FieldStepTests.AssertFields(one, "event.original=(withheld) message=(withheld)");
    }
}
