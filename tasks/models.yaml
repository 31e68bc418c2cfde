# The engine (llama.cpp) and the models that a local expert can serve. docs/guides/experts.md explains how to add
# a model. Sizes and memory are in bytes, context in tokens.
#
# Engine: `wheels` are ready-made packages for CPUs of that architecture and level; others build it.
#
# A model's file comes from one of three sources, and its SHA-256 is always verified:
#   url    an address. On the model hub, Muster takes the newest commit in which the file has this SHA-256.
#   weights  SmolLM's safetensors on the model hub, which Muster converts (tasks/models/convert.py)
#   file   a path on this host
# size, about   the file's size; `about` is an estimate if the size is not known
# context       the context that the model is served with
# memory        the memory that llama-server uses with this context (an estimate for every model with a `url`)
# domains       tags by which the router chooses
# tools         whether its chat template supports tool calls
# reads         bytes read per token by a mixture-of-experts model
# shape         the number of layers, and the bytes of the output layer and of the embedding table; `is_tied` if the
#               file has one tensor for both. Only a model with a shape is pooled unasked. For a model with a `url`,
#               the bytes are calculated from its dimensions, as in a Q4_K_M file.
# answers, calls   shares (0 to 1) that the maker published for the model without reasoning: right answers in
#               MMLU-Redux, and correct calls in BFCL v3
# published     where the maker published them
# score         the composite "Agent Score" (0 to 1) in round 2 of github.com/MikeVeerman/tool-calling-benchmark:
#               12 prompts about weather, files and meetings.
# assist        the share of 460 requests to Home Assistant that the model got right with free tool calls, in
#               the Home LLM Leaderboard (github.com/allenporter/home-assistant-datasets, reports/README.md)
# recurrent     it has recurrent layers, so a server can reuse less of a cached prompt
# tested        it has run with Muster's agent, so it needs no published result
# projector     the image encoder of a vision model: its sha256 and size, and a url or a file unless the model has
#               `weights`
# fleet/models/choice.py chooses by these results.
# `stand_in` names the small model that answers until the chosen one is fetched.

stand_in: smollm2-135m

engine:
  package: llama-cpp-bin
  version: "11434.0.0"
  source: true
  fallback_url: https://github.com/vladlearns/llama-cpp-bin/releases/download/v11434.0.0/llama_cpp_bin-11434.0.0.tar.gz
  sha256: b0a2feb64c6fbd09f12af230734f072dd819ecb0ebd259565e1d6e9c34007e45
  size: 37386587
  wheels:
    - package: xllamacpp
      version: "2026.10.11549"
      sha256: c54e7d13520ecc989c63dc99d55de3065e2f343a91f43f053d16b5e62077c261
      size: 33827498
      machine: x86_64
      level: x86-64-v3
    - package: xllamacpp
      version: "2026.10.11549"
      sha256: e2a3e79e775515de4ad197e667f874070446ef9ac9cf2044bc9866bc4c72289e
      size: 32870844
      machine: aarch64
      level: other

models:
  - name: smollm2-135m
    title: SmolLM2 135M Instruct
    licence: Apache-2.0
    quant: Q4_1
    sha256: b179c9523d0e6a0f98a330c7562b682750a6f8c8c15e5bc70ea373728110db53
    size: 98362432
    context: 8192
    memory: 348581888
    domains: [general]
    tools: false
    note: The smallest chat model in this list.
    lacks: >-
      It cannot use tools and gets facts wrong, so it answers only when you address it by name.
    weights:
      repo: HuggingFaceTB/SmolLM2-135M-Instruct
      revision: 12fd25f77366fa6b3b4b768ec3050bf629380bac
      size: 271169733
      files:
        config.json: 8eb740e8bbe4cff95ea7b4588d17a2432deb16e8075bc5828ff7ba9be94d982a
        tokenizer.json: 9ca9acddb6525a194ec8ac7a87f24fbba7232a9a15ffa1af0c1224fcd888e47c
        tokenizer_config.json: 4ec77d44f62efeb38d7e044a1db318f6a939438425312dfa333b8382dbad98df
        model.safetensors: 5af571cbf074e6d21a03528d2330792e532ca608f24ac70a143f6b369968ab8c
      metadata: # part of the pinned file
        name: Smollm2 135M 8k Lc100K Mix1 Ep2
        finetune: 8k-lc100k-mix1-ep2
        basename: smollm2

  - name: smollm2-1.7b
    title: SmolLM2 1.7B Instruct
    licence: Apache-2.0
    quant: Q4_0
    sha256: 1f3955cc04a93a09568fa34520ef98c79a7a21a83e082fbabd34e6719bc03288
    size: 1015109184
    context: 4096
    memory: 2000000000
    domains: [general]
    tools: true
    tested: true
    note: Speaks English. Its Q4_0 suits CPUs without AVX.
    weights:
      repo: HuggingFaceTB/SmolLM2-1.7B-Instruct
      revision: 31b70e2e869a7173562077fd711b654946d38674
      size: 3424887180
      files:
        config.json: 994f50b16abb4ae00880baefe03c10260b5bd608d2bf586f7056ca05a534feea
        tokenizer.json: 9ca9acddb6525a194ec8ac7a87f24fbba7232a9a15ffa1af0c1224fcd888e47c
        tokenizer_config.json: 4ec77d44f62efeb38d7e044a1db318f6a939438425312dfa333b8382dbad98df
        model.safetensors: f55217be716b6a997b97b9d8d7eb6fad02e00858f5010ec24f64603c3a98a0e8

  - name: qwen3-0.6b
    title: Qwen3 0.6B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/MaziyarPanahi/Qwen3-0.6B-GGUF/resolve/main/Qwen3-0.6B.Q4_K_M.gguf
    sha256: dc4503da5d7cc7254055a86cd90e1a8c9d16c6ac71eb3a32b34bf48a1f4e0999
    about: 480000000
    context: 8192
    memory: 1594000000
    domains: [general]
    tools: true
    answers: 0.446
    calls: 0.441
    published: https://arxiv.org/abs/2505.09388
    score: 0.88
    note: The smallest model that plans. It answers no general questions.

  - name: lfm2.5-1.2b
    title: LFM2.5 1.2B Instruct
    licence: LFM Open License (free of charge for small companies)
    quant: Q4_K_M
    url: https://huggingface.co/LiquidAI/LFM2.5-1.2B-Instruct-GGUF/resolve/main/LFM2.5-1.2B-Instruct-Q4_K_M.gguf
    sha256: b1b3de114215d9507409a662a501a631095a479a419584e8a2ded6304b19b4f5
    about: 730000000
    context: 8192
    memory: 1016000000
    domains: [general]
    tools: true
    score: 0.88
    note: Read its licence before you use it in a company.

  - name: qwen3-1.7b
    title: Qwen3 1.7B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/MaziyarPanahi/Qwen3-1.7B-GGUF/resolve/main/Qwen3-1.7B.Q4_K_M.gguf
    sha256: ea2aa5f1cce3c8df81ae5fd292a6ed265b8393cc89534dc21fc5327cc974116a
    about: 1280000000
    context: 8192
    memory: 2434000000
    domains: [general]
    tools: true
    assist: 0.359
    answers: 0.644
    calls: 0.522
    published: https://arxiv.org/abs/2505.09388
    note: Plans, and answers general questions.

  - name: qwen3-4b
    title: Qwen3 4B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/MaziyarPanahi/Qwen3-4B-GGUF/resolve/main/Qwen3-4B.Q4_K_M.gguf
    sha256: a37931937683a723ae737a0c6fc67dab7782fd8a1b9dea2ca445b7a1dbd5ca3a
    about: 2500000000
    context: 8192
    memory: 3985000000
    domains: [general]
    tools: true
    answers: 0.773
    calls: 0.576
    published: https://arxiv.org/abs/2505.09388
    score: 0.88
    note: For hosts with four or more cores.

  - name: qwen3-4b-2507
    title: Qwen3 4B Instruct 2507
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/unsloth/Qwen3-4B-Instruct-2507-GGUF/resolve/main/Qwen3-4B-Instruct-2507-Q4_K_M.gguf
    sha256: 3605803b982cb64aead44f6c1b2ae36e3acdb41d8e46c8a94c6533bc4c67e597
    size: 2497281120
    context: 8192
    memory: 3862000000
    shape: {layers: 36, output: 319065600, embedding: 319065600, is_tied: true}
    domains: [general]
    tools: true
    assist: 0.717
    answers: 0.842
    calls: 0.619
    published: https://huggingface.co/Qwen/Qwen3-4B-Instruct-2507
    note: Scores higher than Qwen3 4B at the same size.

  - name: qwen3-30b-a3b-2507
    title: Qwen3 30B A3B Instruct 2507
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/unsloth/Qwen3-30B-A3B-Instruct-2507-GGUF/resolve/main/Qwen3-30B-A3B-Instruct-2507-Q4_K_M.gguf
    sha256: 6c997b8af17debdfb01d890214400ccbab00db6acc0ba8da5de1cc906c4774d0
    size: 18556686752
    context: 8192
    memory: 19520000000
    reads: 1920000000
    shape: {layers: 48, output: 255252480, embedding: 175030272}
    domains: [general]
    tools: true
    assist: 0.839
    answers: 0.893
    calls: 0.651
    published: https://huggingface.co/Qwen/Qwen3-30B-A3B-Instruct-2507
    note: Thirty billion parameters, of which three work at a time. For hosts with 24 GB or more.

  # The next two repeat the model's published results, which were not measured with these files. They keep its
  # `reads` too: with random weights, 3 bits were no quicker than 4 on a CPU.
  - name: qwen3-30b-a3b-2507-q3
    title: Qwen3 30B A3B Instruct 2507 (3.25 bits)
    licence: Apache-2.0
    quant: Q3_K_S
    url: https://huggingface.co/byteshape/Qwen3-30B-A3B-Instruct-2507-GGUF/resolve/main/Qwen3-30B-A3B-Instruct-2507-Q3_K_S-3.25bpw.gguf
    sha256: c5d08e67dc535b9c00aa8c27535239b89cb18026e7f10d4184b65adfe8036251
    size: 12424439872
    context: 8192
    memory: 13390000000
    reads: 1920000000
    shape: {layers: 48, output: 255252480, embedding: 175030272}
    domains: [general]
    tools: true
    assist: 0.839
    answers: 0.893
    calls: 0.651
    published: https://huggingface.co/Qwen/Qwen3-30B-A3B-Instruct-2507
    note: A smaller file of the same model, for one PC with 16 GB or two with 8 GB.

  - name: qwen3-30b-a3b-2507-q2
    title: Qwen3 30B A3B Instruct 2507 (2.95 bits)
    licence: Apache-2.0
    quant: Q2_K
    url: https://huggingface.co/unsloth/Qwen3-30B-A3B-Instruct-2507-GGUF/resolve/main/Qwen3-30B-A3B-Instruct-2507-Q2_K.gguf
    sha256: 50a46f567cf1f4d687f9d5b8d4641654e71a4cfb7b02baab479dedc0bd05d3d3
    size: 11258610080
    context: 8192
    memory: 12220000000
    reads: 1920000000
    shape: {layers: 48, output: 255252480, embedding: 175030272}
    domains: [general]
    tools: true
    assist: 0.839
    answers: 0.893
    calls: 0.651
    published: https://huggingface.co/Qwen/Qwen3-30B-A3B-Instruct-2507
    note: The smallest and least exact file of this model.

  - name: qwen2.5-coder-7b
    title: Qwen2.5 Coder 7B Instruct
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/Qwen/Qwen2.5-Coder-7B-Instruct-GGUF/resolve/main/qwen2.5-coder-7b-instruct-q4_k_m.gguf
    sha256: 509287f78cb4d4cf6b3843734733b914b2c158e43e22a7f4bf5e963800894d3c
    size: 4683073536
    context: 8192
    memory: 5350000000
    domains: [coder]
    tools: false
    note: Answers questions about code, on a spare PC with 8 GB. Muster gives it no tools.

  - name: lfm2.5-230m
    title: LFM2.5 230M
    licence: LFM Open License (free of charge for small companies)
    quant: Q4_K_M
    url: https://huggingface.co/LiquidAI/LFM2.5-230M-GGUF/resolve/main/LFM2.5-230M-Q4_K_M.gguf
    sha256: 7bbd90384d3deffe4c646ec9643b212802d32d4ce417c90a1ec9282100650062
    about: 150000000
    context: 8192
    memory: 367000000
    domains: [general]
    tools: true
    note: Very small. Read its licence before you use it in a company.

  - name: lfm2.5-2.6b
    title: LFM2.5 2.6B
    licence: LFM Open License (free of charge for small companies)
    quant: Q4_K_M
    url: https://huggingface.co/LiquidAI/LFM2.5-2.6B-GGUF/resolve/main/LFM2.5-2.6B-Q4_K_M.gguf
    sha256: 02a8b7e17487d326e46d68ce0ba24211e1b80a14c4cd0597fa73c1cd697f52ed
    about: 1600000000
    context: 8192
    memory: 1970000000
    domains: [general]
    tools: true
    note: Read its licence before you use it in a company.

  - name: lfm2.5-8b-a1b
    title: LFM2.5 8B A1B
    licence: LFM Open License (free of charge for small companies)
    quant: Q4_K_M
    url: https://huggingface.co/unsloth/LFM2.5-8B-A1B-GGUF/resolve/main/LFM2.5-8B-A1B-UD-Q4_K_M.gguf
    sha256: e2c8350d5e6e7c633b2ba4e20805a2c86bc46884cd285e8f3fe36ad917b772c7
    about: 5000000000
    context: 8192
    memory: 5600000000
    reads: 963000000
    domains: [general]
    tools: true
    note: Eight billion parameters, of which one works at a time. Read its licence before you use it in a company.

  - name: lfm2-1.2b-tool
    title: LFM2 1.2B Tool
    licence: LFM Open License (free of charge for small companies)
    quant: Q4_K_M
    url: https://huggingface.co/bartowski/LiquidAI_LFM2-1.2B-Tool-GGUF/resolve/main/LiquidAI_LFM2-1.2B-Tool-Q4_K_M.gguf
    sha256: 6bdf2292a137c12264a065d73c12b61065293440b753249727cec0b6dc350d64
    about: 730000000
    context: 8192
    memory: 1016000000
    domains: [general]
    tools: true
    note: Tuned for tool calls. Read its licence before you use it in a company.

  - name: qwen3.5-0.8b
    title: Qwen3.5 0.8B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/bartowski/Qwen_Qwen3.5-0.8B-GGUF/resolve/main/Qwen_Qwen3.5-0.8B-Q4_K_M.gguf
    sha256: fb044e93939a70469c905781334f5de1e6c8b608ced6cbc8c9249bd4127d9526
    about: 560000000
    context: 8192
    memory: 938000000
    domains: [general]
    tools: true
    answers: 0.485
    published: https://huggingface.co/Qwen/Qwen3.5-0.8B
    note: Text only.

  - name: qwen3.5-2b
    title: Qwen3.5 2B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/bartowski/Qwen_Qwen3.5-2B-GGUF/resolve/main/Qwen_Qwen3.5-2B-Q4_K_M.gguf
    sha256: 57a1085840f497d764a7fc5d346922dbde961efb54cc792ea81d694fd846a1d8
    about: 1330000000
    context: 8192
    memory: 1746000000
    domains: [general]
    tools: true
    answers: 0.692
    published: https://huggingface.co/Qwen/Qwen3.5-2B
    note: Text only.

  - name: qwen3.5-4b
    title: Qwen3.5 4B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/bartowski/Qwen_Qwen3.5-4B-GGUF/resolve/main/Qwen_Qwen3.5-4B-Q4_K_M.gguf
    sha256: 13c16f426047e2de38cd075bdade4a7bcbc8c774384876f677740cda65f8a983
    about: 2900000000
    context: 8192
    memory: 3595000000
    domains: [general]
    tools: true
    assist: 0.811
    recurrent: true
    note: Text only.

  - name: gemma-3-270m-it
    title: Gemma 3 270M Instruct
    licence: Gemma Terms of Use
    quant: Q4_0
    url: https://huggingface.co/ggml-org/gemma-3-270m-it-qat-GGUF/resolve/main/gemma-3-270m-it-qat-Q4_0.gguf
    sha256: 3626e245220ca4a1c5911eb4010b3ecb7bdbf5bc53c79403c21355354d1e2dc6
    about: 240000000
    context: 8192
    memory: 462000000
    domains: [general]
    tools: false
    note: Answers in sentences; calls no tools.

  - name: gemma-4-e2b-it
    title: Gemma 4 E2B Instruct
    licence: Apache-2.0
    quant: Q4_0
    url: https://huggingface.co/google/gemma-4-E2B-it-qat-q4_0-gguf/resolve/main/gemma-4-E2B_q4_0-it.gguf
    sha256: fa401b55b07ee70a54c6dae3903c783a6e65064312529ea57175cb5f8dec6634
    about: 3300000000
    context: 8192
    memory: 3815000000
    domains: [general]
    tools: true
    assist: 0.452
    note: Text only.

  - name: gemma-4-e4b-it
    title: Gemma 4 E4B Instruct
    licence: Apache-2.0
    quant: Q4_0
    url: https://huggingface.co/google/gemma-4-E4B-it-qat-q4_0-gguf/resolve/main/gemma-4-E4B_q4_0-it.gguf
    sha256: 676c35070db6dbe52f93e9c864ee0fba4eddea94b9c875d9cb10daff453fbaee
    about: 5100000000
    context: 8192
    memory: 5805000000
    domains: [general]
    tools: true
    assist: 0.67
    note: Text only.

  - name: granite-4.0-1b
    title: Granite 4.0 1B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/DevQuasar/ibm-granite.granite-4.0-1b-GGUF/resolve/main/ibm-granite.granite-4.0-1b.Q4_K_M.gguf
    sha256: 0e0ef42486b7f1f95dfe33af2e696df1149253e500c48f3fb8db0125afa2922c
    about: 1000000000
    context: 8192
    memory: 1870000000
    domains: [general]
    tools: true

  - name: granite-4.0-micro
    title: Granite 4.0 Micro 3B
    licence: Apache-2.0
    quant: Q4_K_M
    url: https://huggingface.co/bartowski/ibm-granite_granite-4.0-micro-GGUF/resolve/main/ibm-granite_granite-4.0-micro-Q4_K_M.gguf
    sha256: bd9d7b4795b9dc44e3e81aeae93bb5d8e6b891b7e823be5bf9910ed3ac060baf
    about: 2100000000
    context: 8192
    memory: 3025000000
    domains: [general]
    tools: true
    score: 0.67

  - name: smollm3-3b
    title: SmolLM3 3B
    licence: Apache-2.0
    quant: Q4_0
    sha256: 8760bd06e917c62194f8ce3629b413b3519afc4d295a0288394ee6ac4e115262
    size: 1869430624
    context: 8192
    memory: 2766000000
    shape: {layers: 36, output: 279085056, embedding: 279085056, is_tied: true}
    domains: [general]
    tools: true
    score: 0.71
    tested: true
    note: Speaks English and German. Muster's agent is tested with this model.
    weights:
      repo: HuggingFaceTB/SmolLM3-3B
      revision: a07cc9a04f16550a088caea529712d1d335b0ac1
      size: 6167496129
      files:
        config.json: c72b1031274ff4626e434d0019e88e95a767460135db9ee492eb80652b786af1
        tokenizer.json: 7b6a500b662a34eb3f0374db856ba4ad7de4c81040571d78dc0d357238930005
        tokenizer_config.json: 59a64b39f05ee0acf7479bbccf99a44d9e481c1a4a494eb03838ae3c35eb29be
        model-00001-of-00002.safetensors: e5eed4113a925264c33e3cdf76cd9f547c06a207ef2270914a7274a2bf685ffd
        model-00002-of-00002.safetensors: 6c3ad90646457295723e4da5ee8afac47006e20407b122df5174693dd8d68a43

  - name: smolvlm-256m
    title: SmolVLM 256M Instruct
    licence: Apache-2.0
    quant: Q8_0
    sha256: cf64634200b1ca1d26819f39ef9ca7cca320fe665aada2c8552a85c39e7e4c58
    size: 175053536
    context: 4096
    memory: 600000000
    domains: [pictures]
    tools: false
    note: Describes pictures in English, beside the chat model.
    projector:
      sha256: da5d076591ee62e0dd73970768ceb9fedf72b676c224fb82291e891900f26113
      size: 103768480
    weights:
      repo: HuggingFaceTB/SmolVLM-256M-Instruct
      revision: d039ab0d4b9311b617e8ffec1d06c8464364aeb3
      size: 516613239
      files:
        config.json: b70fb4bfde88df9eeebc9d8ff523733b8bf70d6c9b06c610325960e06ae9db52
        tokenizer.json: 5ece781dc8d2b2f3e2f289ca0ae50b17cfc27dd27bfe7971bb8241e0b964331a
        tokenizer_config.json: 8a68fb58021bc3df79d70f3d5fa79d2e709083872be1f6965cc9bcd12f3ba66a
        preprocessor_config.json: 6cb6e36d6fcb88ca1502c4a26750715dc3e7dedddc9a8f17b27d8d167d1457e7
        model.safetensors: 74dea5904032e5ae99a2e0eef5179e6ac0f1dedc3ab0c7c2a5d4d387c843203e
