using Broadsheet.Contracts;
using Broadsheet.Tests.Analyzers;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>The analyser that makes a discarded result an error of the build.</summary>
public sealed class DiscardedResultTests
{
    private static readonly MetadataReference[] References =
    [
        MetadataReference.CreateFromFile(typeof(object).Assembly.Location),
        MetadataReference.CreateFromFile(
            Path.Combine(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.Runtime.dll")
        ),
        MetadataReference.CreateFromFile(typeof(Problem).Assembly.Location),
    ];

    [Theory]
    [InlineData("await ReadAsync();", 1)]
    [InlineData("await DeleteAsync();", 1)]
    [InlineData("_ = await ReadAsync();", 1)]
    [InlineData("_ = DeleteAsync();", 1)]
    [InlineData("this?.Check();", 1)]
    [InlineData("await Task.WhenAll(ReadAsync(), ReadAsync());", 1)]
    [InlineData("Func<Task> later = () => DeleteAsync();", 1)]
    [InlineData("Action later = () => Check();", 1)]
    [InlineData("var problem = await DeleteAsync(); problem ??= Check(); problem = Check();", 0)]
    [InlineData("if ((await ReadAsync()).Ok) await Task.FromResult(1);", 0)]
    public async Task A_result_that_nothing_looks_at_is_an_error(string statements, int errors)
    {
        var source = $$"""
            using System;
            using System.Threading.Tasks;
            using Broadsheet.Contracts;

            abstract class Caller
            {
                public abstract Task<Result<string>> ReadAsync();
                public abstract Task<Problem> DeleteAsync();
                public abstract Problem Check();
                async Task RunAsync() { {{statements}} }
            }
            """;
        var compilation = CSharpCompilation.Create(
            "Sample",
            [CSharpSyntaxTree.ParseText(source)],
            References,
            new(OutputKind.DynamicallyLinkedLibrary, generalDiagnosticOption: ReportDiagnostic.Error)
        );

        var found = await compilation.WithAnalyzers([new DiscardedResultAnalyzer()]).GetAllDiagnosticsAsync();

        Assert.Equal(
            Enumerable.Repeat("BS0001", errors),
            found.Where(one => one.Severity == DiagnosticSeverity.Error).Select(one => one.Id)
        );
    }
}
