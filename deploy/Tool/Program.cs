using Broadsheet.Commands;

CheckoutWriter.Install(args);
return await ToolCommands.RunAsync(args);
